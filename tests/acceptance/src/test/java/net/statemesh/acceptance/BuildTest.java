// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Builds in a zone on the embedded API server. */
@Tag("acceptance")
@Tag("long")
class BuildTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith("--nodes=1", "--validators=0", "--no-elections");
    }

    @Nested
    class Builds extends ZoneBuilds {
        Builds() {
            super(zone());
        }
    }
}
