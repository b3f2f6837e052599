// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import java.util.List;
import java.util.Map;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.validation.Violation;

/** Reports the violations of a database's or a machine's spec with the names that its forms and options have. */
final class InvalidFields {
    private static final Map<String, String> WORDS = Map.of(
            "metadata.name", "The name",
            "spec.size", "The storage size",
            "spec.cpu", "The CPU",
            "spec.cpus", "The number of CPUs",
            "spec.memory", "The memory",
            "spec.image.source", "The image",
            "spec.disks[0].size", "The size of the root disk");

    private InvalidFields() {}

    static void requireNone(ErrorCode code, List<Violation> violations) {
        List<String> sentences = violations.stream()
                .map(each -> new Violation(
                                WORDS.getOrDefault(each.field(), each.field()), each.value(), each.accepted())
                        .sentence())
                .toList();
        if (!sentences.isEmpty()) {
            throw new StateMeshException(
                    code, sentences.getFirst() + ".", sentences.subList(1, sentences.size()), List.of());
        }
    }
}
