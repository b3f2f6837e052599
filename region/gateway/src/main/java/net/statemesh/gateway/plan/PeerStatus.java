// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

/**
 * The state of an allowed zone or project, as {@code statemesh peers list} shows it.
 *
 * @param id the identity that a remote project had when it was first connected; otherwise empty
 */
public record PeerStatus(State state, String reason, String id) {
    /** Project traffic flows only to a connected peer, or an unreachable one whose tunnel still works. */
    public enum State {
        CONNECTED,
        WAITING,
        UNREACHABLE,
        REFUSED
    }

    public static PeerStatus of(State state, String reason) {
        return new PeerStatus(state, reason, "");
    }
}
