// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.collect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.machine.BoundedHttpClient;
import net.statemesh.machine.Json;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.node.NodeMeter;
import net.statemesh.metering.zone.MeteredNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads signed records from nodes. Nodes are not trusted, so the time and size of a response are limited. */
final class NodeClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeClient.class);
    private static final ObjectReader EVIDENCE =
            Json.standard().readerFor(Evidence.class).with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final BoundedHttpClient http = new BoundedHttpClient(options -> options.proxy(HttpClient.Builder.NO_PROXY));
    private final int port;

    NodeClient(int port) {
        this.port = port;
    }

    /** Returns the verified records of one page, or empty if the request fails. */
    Optional<List<Evidence>> read(MeteredNode node, long after, Optional<PriceList> terms) {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(
                    URI.create("http://" + node.address() + ":" + port + NodeMeter.PATH + after));
            terms.ifPresent(list -> request.header(NodeMeter.PERIOD_HEADER, Integer.toString(list.periodSeconds())));
            List<String> lines = get(request.build())
                    .lines()
                    .limit(NodeMeter.MAX_PAGE_RECORDS)
                    .toList();
            List<Evidence> valid =
                    lines.stream().flatMap(line -> parse(node, line).stream()).toList();
            if (valid.size() < lines.size()) {
                LOG.warn("event=usage-records-rejected nodeKey={} count={}", node.key(), lines.size() - valid.size());
            }
            return Optional.of(valid);
        } catch (IOException | IllegalArgumentException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            LOG.warn("event=usage-not-collected address={} cause=\"{}\"", node.address(), cause.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private String get(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<byte[]> response = http.send(request, NodeMeter.MAX_PAGE_BYTES, TIMEOUT);
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException("status " + response.statusCode());
        }
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    private static Optional<Evidence> parse(MeteredNode node, String line) {
        try {
            Optional<Evidence> own = Optional.ofNullable(EVIDENCE.<Evidence>readValue(line))
                    .filter(record -> record.source().equals(node.key()));
            own.ifPresent(Evidence::verify);
            return own;
        } catch (JsonProcessingException | StateMeshException e) {
            LOG.debug("event=usage-record-rejected nodeKey={}", node.key(), e);
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
