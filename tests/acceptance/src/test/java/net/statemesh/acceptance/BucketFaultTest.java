// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;

/** Buckets under faults, in a zone of their own. The property {@code statemesh.engine=kubernetes} selects that engine. */
@Tag("acceptance")
@Tag("long")
@Isolated("nodes that start again need both CPUs of a small machine")
class BucketFaultTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(
                "kubernetes".equals(System.getProperty("statemesh.engine"))
                        ? EmbeddedZone.onKubernetes("--bare", "--no-elections")
                        : new String[] {"--bare", "--validators=0", "--no-elections"});
    }

    @Nested
    class UnderLoad extends BucketFaults {
        UnderLoad() {
            super(zone());
        }
    }
}
