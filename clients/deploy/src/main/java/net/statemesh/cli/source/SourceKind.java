// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.Locale;

/** What a folder is taken for. */
public enum SourceKind {
    DOCKERFILE,
    PAGES,
    JAVA,
    NODE,
    PYTHON,
    GO,
    PHP,
    RUBY;

    /** As {@code --as} takes it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
