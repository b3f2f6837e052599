// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.relay;

import java.util.function.Predicate;
import net.statemesh.bridge.route.Attestation;
import net.statemesh.bridge.route.TransferId;

/** Asks the attesters of a route for their signatures. */
@FunctionalInterface
public interface Attesters {
    /**
     * Passes on each unverified response, on the caller's thread, until {@code isEnough} returns true or none remain.
     */
    void collect(TransferId id, Predicate<Attestation> isEnough);
}
