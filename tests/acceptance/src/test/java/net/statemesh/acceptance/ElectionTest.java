// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** A zone whose chain elects its nodes by the rules of production. */
@Tag("acceptance")
@Tag("soak")
class ElectionTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith("--election-rules=strict");
    }

    @Nested
    class OfNodes extends NodeJail {
        OfNodes() {
            super(zone());
        }
    }
}
