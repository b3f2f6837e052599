// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** The router's protocols and rules, and builds in the zone. These tests share a zone, because none of them stops a node. */
@Tag("acceptance")
class IngressAndBuildTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.start();
    }

    @Nested
    class OfProtocols extends Protocols {
        OfProtocols() {
            super(zone());
        }
    }

    @Nested
    class OfRules extends RouterRules {
        OfRules() {
            super(zone());
        }
    }

    @Nested
    class Builds extends ZoneBuilds {
        Builds() {
            super(zone());
        }
    }
}
