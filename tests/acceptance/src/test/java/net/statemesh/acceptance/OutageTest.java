// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;

/** Processes and links of a zone on the embedded engine are frozen, killed or cut, and come back. */
@Tag("acceptance")
class OutageTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.start();
    }

    @Nested
    class OfProcesses extends ProcessOutage {
        OfProcesses() {
            super(zone());
        }
    }

    @Nested
    class OfLinks extends LinkOutage {
        OfLinks() {
            super(zone());
        }
    }

    @Nested
    class KillingProcesses extends ProcessDeath {
        KillingProcesses() {
            super(zone());
        }
    }

    @Nested
    class KillingTheValidator extends ChainDeath {
        KillingTheValidator() {
            super(zone());
        }
    }

    @Nested
    class BesideAnotherMaster extends StandbyMaster {
        BesideAnotherMaster() {
            super(zone());
        }
    }
}
