// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.config;

import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** A {@link StateMeshException} as JSON, which one process reports to another. */
public record Failure(String code, ErrorKind kind, String message, List<String> evidence, List<String> next) {
    public static Failure of(StateMeshException e) {
        return new Failure(e.code().code(), e.code().kind(), e.sentence(), e.evidence(), e.next());
    }

    public StateMeshException exception() {
        return new StateMeshException(new ErrorCode(code, kind), message, evidence, next);
    }
}
