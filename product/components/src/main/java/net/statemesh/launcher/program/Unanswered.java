// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import net.statemesh.api.error.StateMeshException;

/** Why an API did not answer. */
public final class Unanswered {
    private Unanswered() {}

    /** One line. */
    public static String text(StateMeshException failure) {
        return failure.evidence().isEmpty()
                ? failure.sentence()
                : failure.sentence() + " (" + String.join("; ", failure.evidence()) + ")";
    }
}
