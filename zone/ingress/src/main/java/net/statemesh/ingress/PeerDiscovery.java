// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.List;
import java.util.function.Supplier;
import net.statemesh.ingress.limit.PeerGroup;

/** Caches the router's {@link PeerGroup}, because looking through the network interfaces is slow. Not thread-safe. */
final class PeerDiscovery {
    private final Supplier<List<InetAddress>> routers;
    private List<InetAddress> known = List.of();
    private PeerGroup group = PeerGroup.NONE;

    PeerDiscovery(Supplier<List<InetAddress>> routers) {
        this.routers = routers;
    }

    /** Keeps looking while the router is in no group, because its mesh address may appear later. */
    PeerGroup group() {
        List<InetAddress> now = routers.get();
        if (group.own() == null || !now.equals(known)) {
            group = PeerGroup.of(now, PeerDiscovery::isOwn);
            known = now;
        }
        return group;
    }

    private static boolean isOwn(InetAddress address) {
        try {
            return NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }
}
