// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import java.util.stream.Stream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A zone of {@code up --engine kubernetes}, as a project's owner, an operator and the administrator use it. The system property
 * {@code statemesh.binaries} names a folder with the upstream executables; without it, they are downloaded.
 */
@Tag("kubernetes")
@Tag("machines")
@Isolated("a control plane and two nodes need both CPUs of a small machine")
class KubernetesEngineTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(Stream.concat(
                        Stream.of("--engine=kubernetes", "--nodes=2", "--no-elections"),
                        Stream.ofNullable(System.getProperty("statemesh.binaries"))
                                .map(folder -> "--binaries=" + folder))
                .toArray(String[]::new));
    }

    @Nested
    class Machines extends EnrolledMachines {
        Machines() {
            super(zone());
        }
    }
}
