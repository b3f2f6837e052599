// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;

/** Starts one zone for all subjects that a class nests. */
@TestInstance(Lifecycle.PER_CLASS)
abstract class ZoneSubjects<Z extends Zone> {
    private Z zone;

    /** The example serves in it. */
    abstract Z start();

    @BeforeAll
    final void startZone() {
        zone = start();
    }

    @AfterAll
    final void removeZone() {
        if (zone != null) {
            zone.close();
        }
    }

    final Z zone() {
        return zone;
    }
}
