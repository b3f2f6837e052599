// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.junit.jupiter.api.parallel.ExecutionMode.CONCURRENT;

import net.statemesh.acceptance.ZoneLocks.Alone;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * What a zone promises to everybody who uses it, whatever runs its API and its pods. Subjects are tested at the same time, as customers
 * use a zone at the same time; those that take something from all of them have it for themselves.
 */
@ResourceLock(providers = ZoneLocks.class)
abstract class ZonePromises<Z extends Zone> extends ZoneSubjects<Z> {
    @Nested
    @Execution(CONCURRENT)
    class Life extends ApplicationLife {
        Life() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class Updating extends Updates {
        Updating() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class RunningCommands extends Runs {
        RunningCommands() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class Composing extends ComposeFiles {
        Composing() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class Routing extends Traffic {
        Routing() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class Placing extends Placement {
        Placing() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class DeployingBadly extends BadDeployments {
        DeployingBadly() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class AskingBadly extends BadRequests {
        AskingBadly() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class TalkingToEachOther extends ThreeTiers {
        TalkingToEachOther() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    class UsingKubectl extends Kubectl {
        UsingKubectl() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    @Alone
    class Draining extends NodeDrain {
        Draining() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    @Alone
    class WithFullQuota extends FullQuota {
        WithFullQuota() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    @Alone
    class LosingMasters extends MasterLoss {
        LosingMasters() {
            super(zone());
        }
    }

    @Nested
    @Execution(CONCURRENT)
    @Alone
    class LosingNodes extends NodeLoss {
        LosingNodes() {
            super(zone());
        }
    }
}
