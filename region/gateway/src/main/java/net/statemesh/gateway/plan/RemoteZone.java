// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.Optional;

/**
 * The state of an allowed zone.
 *
 * @param offer its latest offer, if that was valid; it remains in force while the zone is unreachable
 */
public record RemoteZone(PeerStatus status, Optional<Offer> offer) {
    public static RemoteZone refused(String reason) {
        return new RemoteZone(PeerStatus.of(PeerStatus.State.REFUSED, reason), Optional.empty());
    }

    /** Returns the offer only while the zone responds. */
    public Optional<Offer> currentOffer() {
        return offer.filter(_ -> status.state() == PeerStatus.State.CONNECTED);
    }
}
