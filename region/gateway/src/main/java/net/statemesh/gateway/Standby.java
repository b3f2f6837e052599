// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import net.statemesh.directory.BoundedHttp;
import net.statemesh.directory.Directory;
import net.statemesh.directory.ZoneReport;
import net.statemesh.gateway.election.Standing;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.membership.MeshJson;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a candidate prepared to take over. It copies the active gateway's state, so that a failover changes no imported
 * Service. While it hears no active gateway, it asks the other zones whether they still have one.
 */
final class Standby implements AutoCloseable {
    private static final String PATH = "/v1/state";
    private static final int MAX_BYTES = 128 << 20;
    private static final Duration COPY_INTERVAL = Duration.ofMillis(500);
    private static final Duration COPY_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SURVEY_INTERVAL = Duration.ofSeconds(2);
    /** A peer can briefly report this zone as lost during a failover. */
    private static final int MISSED_AFTER_SURVEYS = 3;

    private record Served(Peering.Snapshot snapshot, DocumentServer.Document document) {}

    private final BoundedHttp http = new BoundedHttp();
    private final GatewayConfig config;
    private final Peering peering;
    private final Supplier<Standing> standing;
    private final AtomicInteger missedSurveys = new AtomicInteger();
    private volatile @Nullable DocumentServer server;
    private volatile boolean behind;
    private boolean closed;
    private @Nullable Served served;
    private Optional<String> tag = Optional.empty();

    Standby(GatewayConfig config, Peering peering, Supplier<Standing> standing) {
        this.config = config;
        this.peering = peering;
        this.standing = standing;
    }

    boolean isBehind() {
        return behind;
    }

    boolean isZoneMissed() {
        return missedSurveys.get() >= MISSED_AFTER_SURVEYS;
    }

    Duration copy() throws IOException, InterruptedException {
        listen();
        Ipv4Range active = standing.get().followed().orElse(null);
        if (active == null) {
            tag = Optional.empty();
            behind = false;
            return COPY_INTERVAL;
        }
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create("http://" + active + ":" + RegionTraffic.CANDIDATE_PORT + PATH));
        tag.ifPresent(known -> request.header("If-None-Match", known));
        try {
            HttpResponse<byte[]> response = http.get(request, MAX_BYTES, COPY_TIMEOUT);
            if (response.statusCode() == HttpURLConnection.HTTP_OK) {
                behind = !peering.adopt(MeshJson.read(response.body(), Peering.Snapshot.class));
                tag = response.headers().firstValue("ETag").filter(_ -> !behind);
            } else {
                behind = response.statusCode() != HttpURLConnection.HTTP_NOT_MODIFIED;
            }
        } catch (IOException e) {
            behind = true;
            throw e;
        }
        return COPY_INTERVAL;
    }

    Duration survey() {
        Standing now = standing.get();
        List<ZoneReport> reports =
                now.active() || now.followed().isPresent() || now.candidates().size() <= 1
                        ? List.of()
                        : Directory.survey(peering.state().peerEntries(), InstantSource.system(), Directory.TIMEOUT)
                                .stream()
                                .flatMap(view -> view.report().stream())
                                .toList();
        boolean missed = reports.stream().anyMatch(ZoneReport::serving)
                && reports.stream().noneMatch(report -> report.peers().contains(config.zone()));
        missedSurveys.updateAndGet(count -> missed ? count + 1 : 0);
        return SURVEY_INTERVAL;
    }

    /** The first election result shows that the mesh address exists. */
    private synchronized void listen() throws IOException {
        if (server == null && !closed && !standing.get().candidates().isEmpty()) {
            server = new DocumentServer(
                    new InetSocketAddress(config.tunnel().address().toString(), RegionTraffic.CANDIDATE_PORT),
                    PATH,
                    this::stateFor);
        }
    }

    private synchronized Optional<DocumentServer.Document> stateFor(String client) {
        if (!standing.get().active() || !standing.get().candidates().contains(Ipv4Range.of(client))) {
            return Optional.empty();
        }
        Peering.Snapshot latest = peering.snapshot();
        if (served == null || !served.snapshot.equals(latest)) {
            served = new Served(latest, new DocumentServer.Document(MeshJson.write(latest)));
        }
        return Optional.of(served.document);
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        Optional.ofNullable(server).ifPresent(DocumentServer::close);
        http.close();
    }
}
