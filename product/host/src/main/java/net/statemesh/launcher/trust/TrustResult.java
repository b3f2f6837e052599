// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * What {@code trust} has done.
 *
 * @param domains that the authority can vouch for, with the names below them
 * @param places that were looked at
 * @param needsRoot whether the store of the whole machine is left, which root alone can change
 * @param missingPackage without which browsers cannot be told; empty when it is there
 */
public record TrustResult(List<String> domains, List<Place> places, boolean needsRoot, String missingPackage) {
    public TrustResult {
        domains = List.copyOf(domains);
        places = List.copyOf(places);
    }

    public boolean failed() {
        return places.stream().anyMatch(place -> place.state() == State.FAILED);
    }

    /** What became of one place. */
    public enum State {
        @JsonProperty("added")
        ADDED,
        @JsonProperty("removed")
        REMOVED,
        @JsonProperty("unchanged")
        UNCHANGED,
        @JsonProperty("failed")
        FAILED
    }

    /**
     * A store of certificates.
     *
     * @param readers who looks there
     * @param reason why it could not be changed; empty when it could
     */
    public record Place(String readers, String path, State state, String reason) {}
}
