// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Volumes on the embedded engine. These tests stop nodes, and the zone. */
@Tag("acceptance")
class VolumeTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.start();
    }

    @Nested
    @ZoneLocks.Alone
    class OfFiles extends VolumeLife {
        OfFiles() {
            super(zone(), "127.0.0.1");
        }
    }

    @Nested
    @ZoneLocks.Alone
    class OfClaims extends VolumeClaims {
        OfClaims() {
            super(zone());
        }
    }

    @Nested
    @ZoneLocks.Alone
    @Tag("soak")
    class OfDatabases extends LastingDatabase {
        OfDatabases() {
            super(zone());
        }
    }
}
