// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import net.statemesh.acceptance.ZoneLocks.Alone;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;

/** On the embedded engine. */
@Tag("acceptance")
class EmbeddedZoneTest extends ZonePromises<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.start();
    }

    @Nested
    @Execution(CONCURRENT)
    class NamingThem extends NamedApplications {
        NamingThem() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class KeepingThemApart extends ProjectWalls {
        KeepingThemApart() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class AddingUsers extends SecondUser {
        AddingUsers() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class SigningIn extends ConsoleAccess {
        SigningIn() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class BringingPods extends PlainPods {
        BringingPods() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    @Alone
    class BringingWorkloads extends Workloads {
        BringingWorkloads() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class SendingTooMuch extends HugeObject {
        SendingTooMuch() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class TrustingIt extends TrustedAddress {
        TrustingIt() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class CountingIt extends ProcessFigures {
        CountingIt() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    @Alone
    class LosingEverything extends TotalDeath {
        LosingEverything() {
            super(zone());
        }
    }
}
