// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.client.EnrollmentClient;
import net.statemesh.join.protocol.EnrollmentEndpoint;
import net.statemesh.join.protocol.Messages;
import net.statemesh.machine.TcpProbe;

/** A zone that would accept this machine, and whose enrollment service has the CA that the chain names. */
record OpenZone(String name, EnrollmentClient client, Messages.Terms terms, long latencyMillis) {
    private static final int MAX_CANDIDATES = 64;
    private static final int PROBES = 5;
    private static final long UNREACHABLE = Long.MAX_VALUE;

    private record Probed(String name, EnrollmentEndpoint endpoint, long latencyMillis) {}

    /** Returns the open zones with this name, or in this region. One of the two is empty. Pure. */
    static List<RegistryEntry> candidates(List<RegistryEntry> zones, String name, String region) {
        List<RegistryEntry> open = zones.stream()
                .filter(zone ->
                        zone.isLive() && EnrollmentEndpoint.in(zone.endpoints()).isPresent())
                .toList();
        List<RegistryEntry> found = open.stream()
                .filter(zone -> name.isEmpty()
                        ? zone.region().equals(region)
                        : zone.name().equals(name))
                .limit(MAX_CANDIDATES)
                .toList();
        if (found.isEmpty()) {
            throw new StateMeshException(
                    JoinErrors.NO_OPEN_ZONE,
                    "the chain lists no open zone " + (name.isEmpty() ? "in the region '" + region : "named '" + name)
                            + "'.",
                    open.stream()
                            .limit(MAX_CANDIDATES)
                            .map(zone ->
                                    zone.name() + (zone.region().isEmpty() ? "" : " in " + zone.region()) + " is open")
                            .toList(),
                    List.of("choose an open zone, or ask the zone's administrator for an invitation"));
        }
        return found;
    }

    /** Returns the candidate with the lowest latency among those that would accept the application. */
    static OpenZone nearest(List<RegistryEntry> candidates, Messages.Inquiry inquiry) {
        List<String> refusals = new ArrayList<>();
        for (Probed zone : candidates.stream()
                .map(OpenZone::probe)
                .sorted(Comparator.comparingLong(Probed::latencyMillis))
                .toList()) {
            try {
                return inquire(zone, inquiry);
            } catch (StateMeshException e) {
                if (candidates.size() == 1) {
                    throw e;
                }
                refusals.add(zone.name() + ": " + e.sentence());
            }
        }
        throw new StateMeshException(
                JoinErrors.NO_OPEN_ZONE,
                "no zone of the region accepts this machine.",
                refusals,
                List.of("choose another region"));
    }

    private static OpenZone inquire(Probed zone, Messages.Inquiry inquiry) {
        if (zone.latencyMillis() == UNREACHABLE) {
            throw EnrollmentErrors.error(
                    EnrollmentErrors.UNAVAILABLE,
                    "the enrollment service of " + zone.name() + " does not respond at "
                            + zone.endpoint().servers() + ".",
                    "allow outgoing connections to it, then run the command again");
        }
        EnrollmentClient client = EnrollmentClient.discover(zone.endpoint(), Clock.systemUTC());
        return new OpenZone(zone.name(), client, client.terms(inquiry), zone.latencyMillis()).requireSuitable();
    }

    OpenZone requireSuitable() {
        if (!terms.zone().name().equals(name)) {
            throw EnrollmentErrors.error(
                    JoinErrors.NO_OPEN_ZONE,
                    "the chain's entry for " + name + " leads to the zone "
                            + terms.zone().name() + ".",
                    "choose another zone");
        }
        if (latencyMillis > terms.terms().maxLatencyMillis()) {
            throw EnrollmentErrors.error(
                    JoinErrors.TOO_FAR,
                    "the round trip to " + name + " takes " + latencyMillis + " ms; the zone accepts at most "
                            + terms.terms().maxLatencyMillis() + " ms.",
                    "find a nearer zone with --region REGION");
        }
        return this;
    }

    private static Probed probe(RegistryEntry zone) {
        EnrollmentEndpoint endpoint = EnrollmentEndpoint.in(zone.endpoints()).orElseThrow();
        return new Probed(
                zone.name(),
                endpoint,
                endpoint.servers().stream()
                        .mapToLong(OpenZone::roundTripMillis)
                        .min()
                        .orElse(UNREACHABLE));
    }

    /** Takes the fastest of several TCP handshakes, so that a lost packet or a busy moment does not count. */
    private static long roundTripMillis(URI server) {
        long best = UNREACHABLE;
        for (int i = 0; i < PROBES; i++) {
            long startNanos = System.nanoTime();
            if (!TcpProbe.accepts(server.getHost(), server.getPort())) {
                break;
            }
            best = Math.min(
                    best, Duration.ofNanos(System.nanoTime() - startNanos).toMillis());
        }
        return best;
    }
}
