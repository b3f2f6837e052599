// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Checks what protects an operator from customers, in one zone whose runtime supports user namespaces. */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class UntrustedCodeTest {
    private Setup setup;

    @BeforeAll
    void start() {
        setup = Setup.startOrBorrow();
    }

    @AfterAll
    void stop() {
        if (setup != null) {
            setup.close();
        }
    }

    @Test
    void podsAreIsolatedWhereNodesAllowAndNeverLessThanRequired() throws Throwable {
        perform("users", UserNamespaceJourney::new);
    }

    @Test
    void suspensionStopsAProjectUntilItIsLifted() throws Throwable {
        perform("suspended", SuspensionJourney::new);
    }

    @Test
    void serverSeesTheGatewayOrTheFixedAddress() throws Throwable {
        perform("out", EgressJourney::new);
    }

    @Test
    void onlyTheAdministratorAndTheNodesOperatorTraceAConnection() throws Throwable {
        perform("traced", AbuseTraceJourney::new);
    }

    @Test
    void imagePullDoesNotReachTheLan() throws Throwable {
        perform("guarded", NodeGuardsJourney::new);
    }

    @Test
    void digestsDoNotGiveAccessToCachedLayers() throws Throwable {
        perform("cached", ImageCacheJourney::new);
    }

    @Test
    void replicaLeavesEachNodeThatNoLongerAcceptsIt() throws Throwable {
        perform("limits", OperatorLimitsJourney::new);
    }

    @Test
    void podAtItsLimitsHarmsNeitherNodeNorNeighbour() throws Throwable {
        perform("greedy", ExhaustionJourney::new);
    }

    private void perform(String name, Function<Customer, Journey> factory) throws Throwable {
        try (Journey journey =
                factory.apply(setup.customer(Capability.ISOLATION).sibling(name).register())) {
            Journeys.timed(name, journey::perform);
        } catch (Exception | AssertionError e) {
            System.out.println(name + " FAILED: " + e);
            throw e;
        }
    }
}
