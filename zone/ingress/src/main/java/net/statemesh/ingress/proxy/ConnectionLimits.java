// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import io.netty.channel.Channel;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.ingress.Limits;

/**
 * Limits concurrent client connections per listener and per client address (an IPv6 /64), and applies the connection
 * rate limit. All event loops share it. Trusted proxies count towards the listener's limit, but have none per address.
 */
public final class ConnectionLimits {
    private static final int NETWORK_BYTES = 8;
    /**
     * The per-address limit once a listener is three quarters full, except for loopback. Otherwise sixteen addresses
     * could fill it.
     */
    private static final int FEW = 16;

    private final Limits limits;
    private final AtomicInteger all = new AtomicInteger();
    private final ConcurrentMap<InetAddress, Integer> byAddress;

    private ConnectionLimits(Limits limits, ConcurrentMap<InetAddress, Integer> byAddress) {
        this.limits = limits;
        this.byAddress = byAddress;
    }

    public static ConnectionLimits of(Limits limits) {
        return new ConnectionLimits(limits, new ConcurrentHashMap<>());
    }

    /** Returns limits with their own total, which share the per-address counts. */
    public ConnectionLimits forAnotherListener() {
        return new ConnectionLimits(limits, byAddress);
    }

    /** Counts a connection until it closes, or closes it and returns false. */
    boolean admit(Channel channel, RouterLoop loop, InetAddress client) {
        boolean isProxy = loop.isTrustedProxy(client);
        if (loop.isStopping() || !(isProxy || loop.meter().clients().mayConnect(client)) || !enter(client, isProxy)) {
            loop.metrics().connectionsRefused++;
            var _ = channel.close();
            return false;
        }
        loop.metrics().connectionsOpened++;
        loop.metrics().openConnections++;
        channel.closeFuture().addListener(closed -> {
            loop.metrics().openConnections--;
            leave(client);
        });
        return true;
    }

    /** Reserves a slot. If this succeeds, {@link #leave} must follow. */
    private boolean enter(InetAddress address, boolean isProxy) {
        int open = all.incrementAndGet();
        if (open > limits.maxConnections()) {
            all.decrementAndGet();
            return false;
        }
        boolean isCrowded = open > limits.maxConnections() / 4 * 3 && !address.isLoopbackAddress();
        int most = isCrowded ? Math.min(FEW, limits.maxConnectionsPerAddress()) : limits.maxConnectionsPerAddress();
        if (byAddress.merge(network(address), 1, Integer::sum) > most && !isProxy) {
            leave(address);
            return false;
        }
        return true;
    }

    /** An IPv6 client controls its whole /64 (RFC 6177). */
    private static InetAddress network(InetAddress address) {
        if (!(address instanceof Inet6Address)) {
            return address;
        }
        byte[] bytes = address.getAddress();
        Arrays.fill(bytes, NETWORK_BYTES, bytes.length, (byte) 0);
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("sixteen bytes are an address", e);
        }
    }

    private void leave(InetAddress address) {
        all.decrementAndGet();
        byAddress.computeIfPresent(network(address), (any, count) -> count == 1 ? null : count - 1);
    }
}
