// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.limit;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/** The routers that share their rate limits. {@code own} is null for a router that shares with none. */
public record PeerGroup(@Nullable InetSocketAddress own, List<InetSocketAddress> others) {
    /** A UDP port on the router's mesh address or pod address. */
    public static final int PORT = 10_282;

    public static final PeerGroup NONE = new PeerGroup(null, List.of());
    /** Every router reports to every other, so a larger zone is split into groups. */
    static final int MAX_ROUTERS = 64;

    /** Finds this router's group among all routers of the zone. */
    public static PeerGroup of(List<InetAddress> routers, Predicate<InetAddress> isOwn) {
        return routers.stream()
                .distinct()
                .sorted(Comparator.comparing(InetAddress::getHostAddress))
                .map(address -> new InetSocketAddress(address, PORT))
                .gather(Gatherers.windowFixed(MAX_ROUTERS))
                .filter(group -> group.size() > 1)
                .flatMap(group -> group.stream()
                        .filter(each -> isOwn.test(each.getAddress()))
                        .map(own -> new PeerGroup(
                                own,
                                group.stream()
                                        .filter(Predicate.not(own::equals))
                                        .toList())))
                .findFirst()
                .orElse(NONE);
    }
}
