// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.application.Application;
import net.statemesh.api.node.PodResponses;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.PriceListReader;
import net.statemesh.api.project.Project;
import net.statemesh.api.volume.Volume;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;

/**
 * Observes the pods and volumes of all projects while this master leads a metered zone. A former leader keeps its
 * watches until another master advances the checkpoint.
 */
public final class ZoneObserver implements Daemon.Turn, AutoCloseable {
    private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final BooleanSupplier leads;
    private final InstantSource clock;
    private final PriceListReader prices;
    private volatile @Nullable Term term;

    public ZoneObserver(KubernetesClient client, BooleanSupplier leads, InstantSource clock) {
        this.client = client;
        this.leads = leads;
        this.clock = clock;
        prices = new PriceListReader(client);
    }

    @Override
    public Duration take() throws IOException {
        long now = clock.instant().getEpochSecond();
        Term current = term;
        if (!leads.getAsBoolean()) {
            // A master often regains its lease within seconds, and then continues with what it has observed.
            if (current != null && new ZoneQueue(client).observedUntil() != current.flushedAt) {
                close();
            }
            return SAMPLE_INTERVAL;
        }
        Optional<PriceList> list = prices.read(now);
        if (list.isEmpty()) {
            close();
        } else if (current == null) {
            term = resume(now);
        } else {
            current.sample(now, list.get());
        }
        return SAMPLE_INTERVAL;
    }

    /** Returns how the node's pods respond to probes. Pods are probed only in a metered zone. Thread-safe. */
    public PodResponses responses(String node) {
        Term current = term;
        return current == null
                ? PodResponses.NONE
                : current.probes.responses(node, clock.instant().getEpochSecond());
    }

    private Term resume(long now) throws IOException {
        long limitsFrom = Checkpoint.limitsFrom(client, now);
        Checkpoint checkpoint = Checkpoint.read(client).orElseGet(() -> new ObservationRecorder(now).checkpoint());
        checkpoint.write(client, limitsFrom);
        return new Term(checkpoint, limitsFrom);
    }

    @Override
    public void close() {
        Optional.ofNullable(term).ifPresent(ended -> ended.watches.close());
        term = null;
    }

    /** One period of leadership. */
    private final class Term {
        private final Parts watches = new Parts();
        private final Projection<Node, MeteredNode> nodes = watch(Node.class, MeteredNode::of);
        private final Projection<Project, Long> projects = watch(Project.class, Billable::createdAt);
        private final Projection<Application, Long> applications = watch(Application.class, Billable::createdAt);
        private final Projection<Pod, List<ReportedPod>> pods = watch(Pod.class, ReportedPod::of);
        private final Projection<Volume, List<Billable>> volumes = watch(Volume.class, Billable::ofVolume);
        private final PodProbes probes = new PodProbes(PodProbes::respondsAt);
        private final ObservationRecorder recorder;
        private final long limitsFrom;
        private long flushedAt;

        Term(Checkpoint checkpoint, long limitsFrom) {
            this.limitsFrom = limitsFrom;
            recorder = new ObservationRecorder(checkpoint, limitsFrom);
            flushedAt = checkpoint.observedUntil();
        }

        void sample(long now, PriceList list) throws IOException {
            if (!Stream.of(nodes, projects, applications, pods, volumes).allMatch(Projection::isSynced)) {
                return;
            }
            Map<String, MeteredNode> currentNodes = Map.copyOf(nodes.byName());
            Predicate<Billable> hasProject = each -> projects.byName().containsKey(each.project());
            List<ReportedPod> reported = pods.byName().values().stream()
                    .flatMap(List::stream)
                    .filter(pod -> hasProject.test(pod.billable()))
                    .toList();
            Stream<Billable> billables = Stream.concat(
                    probes.check(now, reported, currentNodes),
                    volumes.byName().values().stream().flatMap(List::stream).filter(hasProject));
            recorder.sample(now, list, currentNodes, applications.byName(), billables);
            if (ZoneQueue.windowEnded(list, flushedAt, now)) {
                recorder.flush(new ZoneQueue(client)::add);
                recorder.checkpoint().write(client, limitsFrom);
                flushedAt = now;
            }
        }

        private <T extends HasMetadata, V> Projection<T, V> watch(Class<T> kind, Function<T, V> reduce) {
            return watches.keep(new Projection<>(client, kind, reduce));
        }
    }
}
