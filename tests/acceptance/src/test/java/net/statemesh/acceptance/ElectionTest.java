// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** A zone as {@code up} starts it without options: the chain says which nodes it uses. */
@Tag("acceptance")
@Tag("soak")
class ElectionTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith();
    }

    @Nested
    class OfNodes extends NodeJail {
        OfNodes() {
            super(zone());
        }
    }
}
