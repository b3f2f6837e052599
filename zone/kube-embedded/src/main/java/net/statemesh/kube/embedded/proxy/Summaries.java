// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches the kubelets' usage summaries on demand. Requests within a few seconds share one fetch per node. */
final class Summaries {
    static final Duration KEPT = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(Summaries.class);

    private final ObjectStore store;
    private final KubeletConnector connector;
    private final InstantSource clock;
    private final Map<String, CachedSummary> byNode = new HashMap<>();

    private record CachedSummary(Instant at, CompletableFuture<JsonNode> answer) {}

    Summaries(ObjectStore store, KubeletConnector connector, InstantSource clock) {
        this.store = store;
        this.connector = connector;
        this.clock = clock;
    }

    /** Blocks for the summaries, omitting nodes that do not respond. */
    List<JsonNode> of(List<StoredObject> nodes, EventLoop loop) {
        List<CompletableFuture<JsonNode>> asked =
                nodes.stream().map(node -> ask(node, loop)).toList();
        List<JsonNode> answers = new ArrayList<>();
        for (int i = 0; i < asked.size(); i++) {
            try {
                answers.add(asked.get(i).join());
            } catch (CompletionException e) {
                LOG.warn("usage of node {} is not known: {}", nodes.get(i).key().name(), String.valueOf(e.getCause()));
            }
        }
        return answers;
    }

    private synchronized CompletableFuture<JsonNode> ask(StoredObject node, EventLoop loop) {
        Instant now = clock.instant();
        byNode.entrySet()
                .removeIf(each -> each.getValue().at().plus(KEPT).isBefore(now)
                        || store.get(new ObjectKey("nodes", "", each.getKey())) == null);
        return byNode.computeIfAbsent(node.key().name(), name -> new CachedSummary(now, fetch(node, loop)))
                .answer();
    }

    private CompletableFuture<JsonNode> fetch(StoredObject node, EventLoop loop) {
        try {
            return KubeletDocument.get(connector, KubeletAddress.of(node), "/stats/summary", loop)
                    .thenApply(KubeletDocument.Page::json);
        } catch (ApiException e) {
            return CompletableFuture.failedFuture(e);
        }
    }
}
