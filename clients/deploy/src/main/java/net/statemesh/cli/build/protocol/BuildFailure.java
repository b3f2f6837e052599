// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.protocol;

import java.util.List;
import java.util.Objects;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.PlanText;

/**
 * A {@link StateMeshException} on the wire. The constructor validates the code and replaces control characters other
 * than tabs, because the sending pod is not trusted.
 */
public record BuildFailure(String code, ErrorKind kind, String sentence, List<String> evidence, List<String> next) {
    public BuildFailure {
        Objects.requireNonNull(kind);
        sentence = PlanText.printable(sentence);
        evidence = evidence.stream().map(PlanText::printable).toList();
        next = next.stream().map(PlanText::printable).toList();
        code = new ErrorCode(code, kind).code();
    }

    public static BuildFailure of(StateMeshException e) {
        return new BuildFailure(e.code().code(), e.code().kind(), e.sentence(), e.evidence(), e.next());
    }

    public StateMeshException exception() {
        return new StateMeshException(new ErrorCode(code, kind), sentence, evidence, next);
    }
}
