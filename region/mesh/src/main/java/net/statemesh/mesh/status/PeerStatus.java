// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * How this machine reaches one peer. Text that does not apply is empty.
 *
 * @param reason why the path is not direct
 * @param candidates the endpoints at which a direct path is tried
 */
public record PeerStatus(
        String name,
        String role,
        String address,
        String podRange,
        String identityKey,
        String publicKey,
        State state,
        String reason,
        List<String> candidates,
        List<PathStatus> paths) {

    /** The summary of a peer's paths. */
    public enum State {
        @JsonProperty("direct")
        DIRECT,
        @JsonProperty("relayed")
        RELAYED,
        /** The peer is not probed, because there is no traffic. */
        @JsonProperty("idle")
        IDLE,
        @JsonProperty("unreachable")
        UNREACHABLE
    }

    /**
     * One path. The endpoint and the handshake are those of its first hop.
     *
     * @param relay empty for the direct path
     * @param handshakeEpochSeconds 0 if no handshake has succeeded
     */
    public record PathStatus(
            String relay,
            String device,
            String endpoint,
            long handshakeEpochSeconds,
            boolean up,
            boolean selected,
            long roundTripMicros,
            int mtu) {}

    /** Returns the selected path if it works. */
    public Optional<PathStatus> activePath() {
        return paths.stream().filter(path -> path.selected() && path.up()).findFirst();
    }
}
