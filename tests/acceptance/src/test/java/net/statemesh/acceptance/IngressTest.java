// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** All that comes into a zone beside plain HTTPS, through its one router. */
@Tag("acceptance")
class IngressTest extends ZoneSubjects<EmbeddedZone> {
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
}
