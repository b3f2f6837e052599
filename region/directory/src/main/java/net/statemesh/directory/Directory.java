// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Gatherers;
import net.statemesh.machine.Ipv4Range;

/** Concurrently asks the open zones for their reports. A failure becomes that zone's status. */
public final class Directory {
    public static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_CONCURRENT_ZONES = 256;
    private static final int MAX_REPORTED_ADDRESSES = 32;

    private Directory() {}

    /**
     * Returns the zones in the given order. {@code timeout} applies to each request. A zone that is not live at its
     * registered addresses is also asked at those that its peers report.
     */
    public static List<ZoneView> survey(List<ZoneEntry> zones, InstantSource clock, Duration timeout) {
        try (BoundedHttp http = new BoundedHttp()) {
            List<ZoneView> registered = zones.stream()
                    .gather(Gatherers.mapConcurrent(
                            MAX_CONCURRENT_ZONES, zone -> view(http, zone, zone.addresses(), clock, timeout)))
                    .toList();
            return registered.stream()
                    .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_ZONES, first -> {
                        if (first.report().isPresent()) {
                            return first;
                        }
                        ZoneView second =
                                view(http, first.entry(), reported(first.entry(), registered), clock, timeout);
                        return second.report().isPresent() ? second : first;
                    }))
                    .toList();
        }
    }

    private static List<Ipv4Range> reported(ZoneEntry zone, List<ZoneView> others) {
        return others.stream()
                .flatMap(other -> other.report().stream())
                .filter(report -> report.region().equals(zone.region()))
                .flatMap(report -> report.peerAddresses().getOrDefault(zone.name(), List.of()).stream())
                .distinct()
                .limit(MAX_REPORTED_ADDRESSES)
                .toList();
    }

    /** Asks all addresses at once. The first report of a serving candidate ends the wait for the others. */
    private static ZoneView view(
            BoundedHttp http, ZoneEntry zone, List<Ipv4Range> addresses, InstantSource clock, Duration timeout) {
        GatewayEndpoint gateway = zone.gateway();
        if (!zone.live()) {
            return new ZoneView(zone, ZoneView.Status.PLANNED, "", Optional.empty());
        }
        if (gateway == null || addresses.isEmpty()) {
            return ZoneView.offline(zone, "it has not published a gateway");
        }
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            ExecutorCompletionService<ZoneView> requests = new ExecutorCompletionService<>(threads);
            for (Ipv4Range address : addresses) {
                var _ = requests.submit(() -> ask(http, zone, gateway.at(address), clock, timeout));
            }
            ZoneView best = requests.take().get();
            for (int i = 1; i < addresses.size() && !best.problem().isEmpty(); i++) {
                ZoneView next = requests.take().get();
                best = next.status().compareTo(best.status()) <= 0 ? next : best;
            }
            return best;
        } catch (ExecutionException _) {
            return ZoneView.refused(zone, "its response is malformed");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return ZoneView.offline(zone, "the request was interrupted");
        } finally {
            threads.shutdownNow();
        }
    }

    private static ZoneView ask(
            BoundedHttp http, ZoneEntry zone, GatewayEndpoint gateway, InstantSource clock, Duration timeout)
            throws InterruptedException {
        try {
            HttpResponse<byte[]> response = http.get(
                    HttpRequest.newBuilder(URI.create("http://" + gateway.authority() + ZoneReport.PATH)),
                    ZoneReport.MAX_BYTES,
                    timeout);
            return response.statusCode() == HttpURLConnection.HTTP_OK
                    ? ZoneReport.verify(zone, gateway.reportKey(), response.body(), clock.instant())
                    : ZoneView.offline(zone, gateway.authority() + " responds with status " + response.statusCode());
        } catch (IOException _) {
            return ZoneView.offline(zone, "no report arrives from " + gateway.authority());
        }
    }
}
