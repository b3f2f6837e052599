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
import java.util.stream.Gatherers;

/** Concurrently asks the open zones for their reports. A failure becomes that zone's status. */
public final class Directory {
    public static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_CONCURRENT_REQUESTS = 256;

    private Directory() {}

    /** Returns the zones in the given order. {@code timeout} applies to each of them. */
    public static List<ZoneView> survey(List<ZoneEntry> zones, InstantSource clock, Duration timeout) {
        try (BoundedHttp http = new BoundedHttp()) {
            return zones.stream()
                    .gather(Gatherers.mapConcurrent(MAX_CONCURRENT_REQUESTS, zone -> view(http, zone, clock, timeout)))
                    .toList();
        }
    }

    private static ZoneView view(BoundedHttp http, ZoneEntry zone, InstantSource clock, Duration timeout) {
        GatewayEndpoint gateway = zone.gateway();
        if (!zone.live()) {
            return new ZoneView(zone, ZoneView.Status.PLANNED, "", Optional.empty());
        }
        if (gateway == null) {
            return ZoneView.offline(zone, "it has not published a gateway");
        }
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
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return ZoneView.offline(zone, "the request was interrupted");
        }
    }
}
