// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import java.io.IOException;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.wire.Credentials;

/**
 * Decides who may become a volume's primary, which can overwrite and erase every replica. Where nodes vote, any node
 * may, because a voter could bypass a check. Where control machines vote, only they, the latest primary and nodes that
 * run a pod with the volume may.
 *
 * @param leader the name of the voter that decides
 */
record VolumeAccess(String leader, Roster roster) {
    private boolean isEnforced() {
        return Voter.isOnControlMachine(leader);
    }

    /**
     * The latest primary needs no pod: it has access already, and must be able to restart while the controller is down.
     */
    boolean mayAcquire(String peer, VolumeState volume) {
        return !isEnforced()
                || Voter.isOnControlMachine(peer)
                || volume.term().head().equals(peer)
                || roster.uses(peer, volume.id());
    }

    /**
     * Returns whether the peer should repair a volume that no pod uses. A trusted leader does that itself, but only
     * once it knows which nodes may take the volume back.
     */
    boolean isLeftTo(String peer, VolumeState volume) {
        return isEnforced()
                ? peer.equals(leader)
                        && roster.isSurveyed()
                        && !volume.copies().placed().isEmpty()
                        && roster.isUnattended(volume)
                : roster.isLeftTo(peer, volume);
    }

    boolean repairsAllVolumes(String peer) {
        return isEnforced() && peer.equals(leader);
    }

    /**
     * A primary stops when the catalog lacks its volume, so it gets no response while the volume may still be
     * recovered.
     */
    View unlessRecovering(String peer, String volume, View response) throws IOException {
        if (isEnforced()
                && response.volumes().isEmpty()
                && !peer.equals(Credentials.CONTROLLER)
                && roster.mayExist(volume)) {
            throw new IOException("the volume " + volume + " is not in the catalog yet");
        }
        return response;
    }
}
