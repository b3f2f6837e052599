// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Assertions about the errors of this module. */
final class Failures {
    private Failures() {}

    /** Requires that a call fails with a code, and returns everything that a terminal or a log could show of the error. */
    static String printed(ErrorCode code, ThrowingCallable call) {
        StateMeshException failure = catchThrowableOfType(StateMeshException.class, call);
        assertThat(failure).as("the expected error").isNotNull();
        assertThat(failure.code()).isEqualTo(code);
        List<String> lines = new ArrayList<>(failure.evidence());
        lines.addAll(failure.next());
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            lines.add(cause.toString());
        }
        return String.join("\n", lines);
    }
}
