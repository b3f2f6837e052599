// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.node;

import com.sun.net.httpserver.HttpExchange;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples a node's pods and serves its signed records at {@code /usage/AFTER_SEQUENCE}. It records nothing until the
 * first request ever has created its folder.
 */
public final class NodeMeter implements AutoCloseable {
    public static final int PORT = 10_277;
    public static final String PATH = "/usage/";

    /**
     * The header in which the collector states the length of a billing period. A request is not authenticated, so a new
     * length only makes the node read the zone's price list.
     */
    public static final String PERIOD_HEADER = "Billing-Period-Seconds";

    public static final int MAX_PAGE_BYTES = 1 << 20;
    public static final int MAX_PAGE_RECORDS = 300;

    /** Two weeks of five-minute records. */
    private static final int MAX_RECORDS = 4032;

    private static final Logger LOG = LoggerFactory.getLogger(NodeMeter.class);
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    private final Ipv4Range collectors;
    private final Path folder;
    private final Supplier<SigningKey> key;
    private final Supplier<Map<String, SentBytes>> running;
    private final Supplier<Optional<PriceList>> prices;
    private final InstantSource clock;
    private final ClaimRecorder recorder = new ClaimRecorder();
    private final Parts parts = new Parts();
    private @Nullable RecordQueue queue;
    private volatile String confirmedPeriod = "";

    /** A meter that cannot read the price list, and so treats every minute as a billing period. */
    public NodeMeter(
            InetSocketAddress address,
            Ipv4Range collectors,
            Path folder,
            Supplier<SigningKey> key,
            Supplier<Map<String, SentBytes>> running,
            InstantSource clock)
            throws IOException {
        this(address, collectors, folder, key, running, Optional::empty, clock);
    }

    /**
     * @param collectors the only addresses that may ask. Each request adds a record, so others could push unpaid
     *     records out of the queue.
     * @param running returns the counters of the running pods, by UID
     * @param prices reads the zone's price list from the API server
     */
    public NodeMeter(
            InetSocketAddress address,
            Ipv4Range collectors,
            Path folder,
            Supplier<SigningKey> key,
            Supplier<Map<String, SentBytes>> running,
            Supplier<Optional<PriceList>> prices,
            InstantSource clock)
            throws IOException {
        this.collectors = collectors;
        this.folder = folder;
        this.key = key;
        this.running = running;
        this.prices = prices;
        this.clock = clock;
        parts.keep(this::seal);
        parts.keep(SmallHttpServer.at(address).start(Map.of(PATH, this::respond)));
        parts.keep(Daemon.start("usage-meter", Set.of(IOException.class), this::sample));
    }

    public synchronized Duration sample() throws IOException {
        if (queue != null || Files.isDirectory(folder)) {
            store(recorder.sample(clock.instant().getEpochSecond(), running.get()));
        }
        return SAMPLE_INTERVAL;
    }

    private Response respond(HttpExchange exchange) throws IOException {
        String client = exchange.getRemoteAddress().getAddress().getHostAddress();
        if (Ipv4Range.parse(client).filter(collectors::contains).isEmpty()) {
            return Response.empty(HttpURLConnection.HTTP_FORBIDDEN);
        }
        String after = exchange.getRequestURI().getPath().substring(PATH.length());
        if (!after.matches("[0-9]{1,18}")) {
            return Response.empty(HttpURLConnection.HTTP_NOT_FOUND);
        }
        String period = exchange.getRequestHeaders().getFirst(PERIOD_HEADER);
        if (period != null && !period.equals(confirmedPeriod)) {
            readPeriod();
        }
        return Response.of(HttpURLConnection.HTTP_OK, Map.of(), page(Long.parseLong(after)));
    }

    /** Holds no lock while it waits for the API server, so that sampling goes on. */
    private void readPeriod() {
        try {
            prices.get().ifPresent(this::follow);
        } catch (KubernetesClientException | StateMeshException e) {
            LOG.warn("event=price-list-not-read cause=\"{}\"", e.getMessage());
        }
    }

    private synchronized void follow(PriceList list) {
        recorder.periodSeconds(list.periodSeconds());
        confirmedPeriod = Integer.toString(list.periodSeconds());
    }

    private synchronized byte[] page(long after) throws IOException {
        RecordQueue records = queue();
        sample();
        seal();
        return records.after(after);
    }

    private synchronized void seal() throws IOException {
        store(recorder.seal());
    }

    private void store(List<Claim> claims) throws IOException {
        for (List<Claim> batch :
                claims.stream().gather(Gatherers.windowFixed(Evidence.MAX_ROWS)).toList()) {
            queue().add(Evidence.signed(key.get(), queue().nextSequence(clock.millis()), batch));
        }
    }

    private RecordQueue queue() throws IOException {
        if (queue == null) {
            queue = new RecordQueue(folder, MAX_RECORDS);
        }
        return queue;
    }

    @Override
    public void close() {
        parts.close();
    }
}
