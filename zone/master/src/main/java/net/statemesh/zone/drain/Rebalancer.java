// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.drain;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.statemesh.api.application.Application;
import net.statemesh.api.project.Project;
import net.statemesh.daemon.Daemon;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactPatch;
import net.statemesh.zone.plan.application.Allowance;
import net.statemesh.zone.plan.application.Rebalancing;

/** Spreads replicas out again after nodes return. Each turn marks at most one pod, which its controller then replaces as in a drain. */
public final class Rebalancer implements Daemon.Turn {
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    /** A better node must be available for this long, so that one that keeps failing attracts no replicas. */
    private static final Duration STABLE_FOR = Duration.ofMinutes(10);
    /** The wait is shorter while the loss of one node would stop the application. */
    private static final Duration STABLE_FOR_IF_ON_ONE_NODE = Duration.ofMinutes(2);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Predicate<Pod> wouldSpread;
    private final InstantSource clock;
    private Map<ObjectKey, Instant> unevenSince = Map.of();

    private record Move(Pod pod, ObjectKey application, Instant since) {}

    public Rebalancer(KubernetesClient client, ZoneCache cache, Predicate<Pod> wouldSpread, InstantSource clock) {
        this.client = client;
        this.cache = cache;
        this.wouldSpread = wouldSpread;
        this.clock = clock;
    }

    @Override
    public Duration take() {
        Instant now = clock.instant();
        List<Move> moves = new ArrayList<>();
        for (Application application : cache.applications().getIndexer().list()) {
            ObjectKey key = ObjectKey.of(application);
            Rebalancing.candidate(application, cache.podsOfApplication(key), now)
                    .filter(wouldSpread)
                    .filter(this::hasQuota)
                    .ifPresent(pod -> moves.add(new Move(pod, key, unevenSince.getOrDefault(key, now))));
        }
        Optional<Move> due = moves.stream()
                .filter(move -> !move.since().plus(delay(move)).isAfter(now))
                .min(Comparator.comparing(Move::since));
        due.ifPresent(moves::remove);
        unevenSince = moves.stream().collect(Collectors.toMap(Move::application, Move::since));
        due.ifPresent(move -> ExactPatch.annotate(client, move.pod(), Rebalancing.mark(move.pod(), now)));
        return INTERVAL;
    }

    private Duration delay(Move move) {
        String node = move.pod().getSpec().getNodeName();
        return cache.podsOfApplication(move.application()).stream()
                        .allMatch(pod -> node.equals(pod.getSpec().getNodeName()))
                ? STABLE_FOR_IF_ON_ONE_NODE
                : STABLE_FOR;
    }

    private boolean hasQuota(Pod pod) {
        String name = pod.getMetadata().getNamespace();
        Project project = cache.projects().getIndexer().getByKey(name);
        return project != null
                && project.getSpec() != null
                && Rebalancing.hasQuotaForReplacement(
                        pod, Allowance.left(project.getSpec().quota(), cache.podsOfProject(name)));
    }
}
