// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source;

import java.util.Locale;

/** The kind of project in a source folder. */
public enum SourceKind {
    DOCKERFILE,
    PAGES,
    JAVA,
    NODE,
    PYTHON,
    GO,
    PHP,
    RUBY;

    /** Returns the value for {@code --as}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
