// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.error;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A user-facing failure with a code, a one-sentence message, evidence and next steps. */
public class StateMeshException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient ErrorCode code;
    private final transient List<String> evidence;
    private final transient List<String> next;

    /** Creates a failure without evidence. */
    public StateMeshException(ErrorCode code, String sentence, String... next) {
        this(code, sentence, List.of(), List.of(next));
    }

    public StateMeshException(ErrorCode code, String sentence, List<String> evidence, List<String> next) {
        this(code, sentence, evidence, next, null);
    }

    public StateMeshException(
            ErrorCode code, String sentence, List<String> evidence, List<String> next, @Nullable Throwable cause) {
        super(sentence, cause);
        this.code = code;
        this.evidence = List.copyOf(evidence);
        this.next = List.copyOf(next);
    }

    public ErrorCode code() {
        return code;
    }

    /** Returns the message without the code. It should name the field, its value and the accepted values. */
    public String sentence() {
        return String.valueOf(getMessage());
    }

    /** Returns lines that show the cause, such as the end of a log. */
    public List<String> evidence() {
        return evidence;
    }

    /** Returns the suggested next steps, most useful first. */
    public List<String> next() {
        return next;
    }
}
