// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.health;

import java.util.List;
import net.statemesh.api.Hostnames;

/**
 * One node's configuration for the health protocol, which detects node failures. It is stored as JSON under
 * {@link #KEY} in the Secret {@link #secretName}. The master writes it, and no other node may read it.
 *
 * <p>The master assigns each node a few other nodes as its watchers. They receive its heartbeats and grant its lease,
 * which is its permission to use exclusive resources for the next few seconds.
 *
 * @param number the node's ID in protocol messages
 * @param master the destination of heartbeats; its number is 0
 * @param version the version of the watcher assignment
 * @param watchers the numbers of this node's watchers
 * @param watched the nodes that it watches
 * @param groups all sets of watchers from which it may still hold a lease; only a starting master reads them
 * @param peers how to reach each watcher and watched node
 */
public record HealthDocument(
        int number,
        Peer master,
        long version,
        List<Integer> watchers,
        List<Watched> watched,
        List<Group> groups,
        List<Peer> peers) {
    public static final String KEY = "health.json";

    public HealthDocument {
        watchers = List.copyOf(watchers);
        watched = List.copyOf(watched);
        groups = List.copyOf(groups);
        peers = List.copyOf(peers);
    }

    /** A watched node. {@code since} is the first assignment version under which it may be granted a lease. */
    public record Watched(int node, long since) {}

    /** The node's watchers in one version of the assignment. */
    public record Group(long version, List<Integer> watchers) {
        public Group {
            watchers = List.copyOf(watchers);
        }
    }

    /**
     * A protocol peer.
     *
     * @param address its IP address; {@code port} is a UDP port
     * @param key the key shared only with this peer, in Base64
     */
    public record Peer(int number, String address, int port, String key) {
        /** Omits the key. */
        @Override
        public String toString() {
            return "Peer[number=" + number + ", address=" + address + ", port=" + port + "]";
        }
    }

    /** Returns the name of a node's Secret in the system namespace. */
    public static String secretName(String node) {
        return Hostnames.shortened("health-" + node, Hostnames.MAX_NAME_LENGTH);
    }
}
