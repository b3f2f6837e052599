// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import java.io.IOException;
import java.nio.file.Path;

/** A slashing-protection record is damaged or in use, so the validator must not start. */
public final class UnusableSigningLogException extends IOException {
    private static final long serialVersionUID = 1;

    private final String remedy;

    UnusableSigningLogException(Path file, String problem, String remedy) {
        super(file + ": " + problem);
        this.remedy = remedy;
    }

    public String remedy() {
        return remedy;
    }
}
