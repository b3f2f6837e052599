// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import net.statemesh.daemon.Daemon;
import net.statemesh.directory.BoundedHttp;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.gateway.plan.Offer;
import net.statemesh.gateway.plan.Peer;
import net.statemesh.gateway.plan.PeerStatus;
import net.statemesh.gateway.plan.PeerStatus.State;
import net.statemesh.gateway.plan.RegionAddresses;
import net.statemesh.gateway.plan.RemoteZone;
import net.statemesh.mesh.membership.MeshJson;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls one peer for its offer. WireGuard authenticates both ends, because only that peer can use its tunnel address.
 */
final class PeerSession implements AutoCloseable {
    static final String PATH = "/v1/offer";
    private static final Duration INTERVAL = Duration.ofMillis(500);
    /** After this silence, failover stops using the zone. Its last offer still links projects. */
    private static final Duration LOST_AFTER = Duration.ofSeconds(5);

    private static final String NO_TAG = "\"\"";
    private static final Logger LOG = LoggerFactory.getLogger(PeerSession.class);

    private final Peer peer;
    private final BoundedHttp http;
    private final Runnable changed;
    private volatile @Nullable Daemon daemon;
    private volatile RemoteZone latest;
    private volatile long heardNanos = System.nanoTime();
    private String tag = NO_TAG;

    /**
     * A peer with a {@code saved} offer counts as connected at first, so that a restart does not interrupt relayed
     * requests.
     */
    PeerSession(Peer peer, Optional<Offer> saved, BoundedHttp http, Runnable changed) {
        this.peer = peer;
        this.http = http;
        this.changed = changed;
        latest = saved.map(this::checked)
                .orElse(new RemoteZone(PeerStatus.of(State.WAITING, "the tunnel is being set up"), Optional.empty()));
    }

    void start() {
        if (daemon == null) {
            heardNanos = System.nanoTime();
            daemon = Daemon.start("peer-" + peer.name(), Set.of(), this::poll);
        }
    }

    RemoteZone current() {
        return System.nanoTime() - heardNanos < LOST_AFTER.toNanos()
                ? latest
                : new RemoteZone(
                        PeerStatus.of(
                                State.UNREACHABLE,
                                "the zone is down, its administrator has not allowed this one, or its UDP port "
                                        + peer.gateway().port() + " is blocked"),
                        latest.offer());
    }

    private Duration poll() throws InterruptedException {
        URI url = URI.create("http://" + RegionAddresses.tunnel(peer.range()) + ":" + Tunnel.OFFER_PORT + PATH);
        try {
            HttpResponse<byte[]> response =
                    http.get(HttpRequest.newBuilder(url).header("If-None-Match", tag), Offer.MAX_BYTES, LOST_AFTER);
            if (response.statusCode() == HttpURLConnection.HTTP_OK) {
                latest = read(response.body());
                tag = response.headers()
                        .firstValue("ETag")
                        .filter(text -> text.matches("\\p{Graph}{1,64}"))
                        .orElse(NO_TAG);
                heardNanos = System.nanoTime();
                changed.run();
            } else if (response.statusCode() == HttpURLConnection.HTTP_NOT_MODIFIED) {
                heardNanos = System.nanoTime();
            }
        } catch (IOException e) {
            LOG.debug("peer={} sent no offer", peer.name(), e);
        }
        return INTERVAL;
    }

    private RemoteZone read(byte[] json) {
        try {
            return checked(MeshJson.read(json, Offer.class));
        } catch (IOException _) {
            return RemoteZone.refused("its offer is malformed or exceeds a limit");
        }
    }

    private RemoteZone checked(Offer offer) {
        return offer.violation(peer)
                .map(RemoteZone::refused)
                .orElse(new RemoteZone(PeerStatus.of(State.CONNECTED, ""), Optional.of(offer)));
    }

    @Override
    public void close() {
        Optional.ofNullable(daemon).ifPresent(Daemon::close);
    }
}
