// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.price.Prices;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.ZoneKey;

/**
 * What a zone publishes about itself.
 *
 * @param serving whether its API server and its router respond
 * @param prices as {@link Prices#text}; empty if the zone does not bill
 * @param peers the zones to which it has a working tunnel
 * @param peerAddresses the gateway addresses that peers have announced and the registry lacks, by zone
 */
public record ZoneReport(
        String zone,
        String region,
        Ipv4Range range,
        long issuedEpochSeconds,
        boolean serving,
        Capacity capacity,
        String prices,
        List<String> peers,
        Map<String, List<Ipv4Range>> peerAddresses) {
    public static final String PATH = "/v1/report";
    static final int MAX_BYTES = 64 << 10;
    /** The maximum age of a report, and the tolerated clock skew. */
    private static final long MAX_AGE_SECONDS = 60;

    private static final String SIGNATURE_CONTEXT = "statemesh zone report 1\0";

    private record Envelope(String report, String signature) {
        Envelope {
            Objects.requireNonNull(report, "report");
            Objects.requireNonNull(signature, "signature");
        }
    }

    public ZoneReport {
        RegionErrors.requireName("zone", zone);
        RegionErrors.requireName("region", region);
        Objects.requireNonNull(range, "range");
        Objects.requireNonNull(capacity, "capacity");
        prices = Prices.parse("prices", prices).text();
        peers = List.copyOf(Objects.requireNonNullElse(peers, List.of()));
        peers.forEach(peer -> RegionErrors.requireName("peer", peer));
        peerAddresses = Map.copyOf(Objects.requireNonNullElse(peerAddresses, Map.of()));
        peerAddresses.values().forEach(GatewayEndpoint::checked);
    }

    public ZoneReport(
            String zone,
            String region,
            Ipv4Range range,
            long issuedEpochSeconds,
            boolean serving,
            Capacity capacity,
            String prices,
            List<String> peers) {
        this(zone, region, range, issuedEpochSeconds, serving, capacity, prices, peers, Map.of());
    }

    public Prices priceList() {
        return Prices.parse("prices", prices);
    }

    public byte[] signedBy(SigningKey key) {
        String json = new String(MeshJson.write(this), StandardCharsets.UTF_8);
        return MeshJson.write(new Envelope(json, Base64.getEncoder().encodeToString(key.sign(message(json)))));
    }

    /**
     * Checks a gateway's response against the registry and the clock. The result never contains unvalidated text from
     * it.
     */
    static ZoneView verify(ZoneEntry entry, ZoneKey key, byte[] response, Instant now) {
        try {
            Envelope envelope = MeshJson.read(response, Envelope.class);
            return key.verifies(message(envelope.report), Base64.getDecoder().decode(envelope.signature))
                    ? MeshJson.read(envelope.report.getBytes(StandardCharsets.UTF_8), ZoneReport.class)
                            .compareWith(entry, now)
                    : ZoneView.refused(entry, "its report is not signed with the registered key");
        } catch (IOException | IllegalArgumentException _) {
            return ZoneView.refused(entry, "its report is malformed");
        }
    }

    private ZoneView compareWith(ZoneEntry entry, Instant now) {
        if (!zone.equals(entry.name()) || !region.equals(entry.region())) {
            return ZoneView.refused(entry, "it announces itself as zone " + zone + " of region " + region);
        }
        if (!entry.ranges().contains(range)) {
            return ZoneView.refused(
                    entry, "it announces the range " + range + ", but is registered with " + entry.ranges());
        }
        if (issuedEpochSeconds < now.getEpochSecond() - MAX_AGE_SECONDS
                || issuedEpochSeconds > now.getEpochSecond() + MAX_AGE_SECONDS) {
            return ZoneView.offline(
                    entry,
                    "the time of its report differs from this machine's clock by more than " + MAX_AGE_SECONDS + " s");
        }
        return new ZoneView(
                entry,
                ZoneView.Status.LIVE,
                serving ? "" : "its API server or its router does not respond",
                Optional.of(this));
    }

    private static byte[] message(String json) {
        return (SIGNATURE_CONTEXT + json).getBytes(StandardCharsets.UTF_8);
    }
}
