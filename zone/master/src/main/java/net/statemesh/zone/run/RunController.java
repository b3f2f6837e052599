// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.run;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Release;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.project.Project;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunPhase;
import net.statemesh.api.run.RunStatus;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.zone.application.ReplicaActions;
import net.statemesh.zone.application.VolumeTopology;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.plan.project.ProjectBandwidth;
import net.statemesh.zone.plan.run.RunPlacement;
import net.statemesh.zone.plan.run.RunPlan;
import net.statemesh.zone.plan.run.RunPlanner;
import net.statemesh.zone.plan.run.RunPod;
import net.statemesh.zone.plan.run.RunRetention;
import net.statemesh.zone.queue.WorkQueue;
import net.statemesh.zone.queue.Workers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the pod of each Run (a command that is started once), reports its status, and deletes old runs. Once its
 * status names a pod, a run never gets another.
 */
public final class RunController implements AutoCloseable {
    private static final int WORKERS = 2;

    /** The polling interval for unfinished runs, whose timeouts cause no watch event. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(RunController.class);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final Supplier<ZoneSettings> zone;
    private final Function<String, NodeLife> nodes;
    private final EventRecorder events;
    private final Clock clock;
    private final WorkQueue<ObjectKey> queue = new WorkQueue<>();
    private final Parts parts = new Parts();

    public RunController(
            KubernetesClient client,
            ZoneCache cache,
            Supplier<ZoneSettings> zone,
            Function<String, NodeLife> nodes,
            EventRecorder events,
            Clock clock) {
        this.client = client;
        this.cache = cache;
        this.zone = zone;
        this.nodes = nodes;
        this.events = events;
        this.clock = clock;
        cache.runs().addEventHandler(ChangeHandler.of(run -> queue.add(ObjectKey.of(run)), _ -> {}));
        cache.pods().addEventHandler(ChangeHandler.of(this::podChanged, this::podChanged));
        parts.keep(Workers.start("run", WORKERS, queue, this::reconcile));
        parts.keep(Daemon.start("old-runs", Set.of(KubernetesClientException.class), this::tidy));
    }

    private void podChanged(Pod pod) {
        if (Run.isPodOfOne(pod)) {
            queue.add(ObjectKey.of(pod));
        }
    }

    private void reconcile(ObjectKey key) {
        Run run = cache.runs().getIndexer().getByKey(key.toString());
        if (run == null || run.getMetadata().getDeletionTimestamp() != null) {
            return;
        }
        Pod pod = own(run, cache.pods().getIndexer().getByKey(key.toString()));
        if (pod == null && !run.state().phase().isOver()) {
            // A stale cache must cause neither a second pod nor a wrong failure.
            pod = own(
                    run,
                    client.pods()
                            .inNamespace(key.namespace())
                            .withName(key.name())
                            .get());
            run = client.resource(run).get();
        }
        if (run == null) {
            return;
        }
        RunStatus status = pod == null ? begin(run) : follow(run, pod);
        if (!status.equals(run.state())) {
            report(run, status);
        }
        if (!status.phase().isOver()) {
            queue.addAfter(key, POLL_INTERVAL);
        }
    }

    private static @Nullable Pod own(Run run, @Nullable Pod pod) {
        return pod != null
                        && run.getMetadata()
                                .getUid()
                                .equals(pod.getMetadata().getLabels().get(Run.LABEL))
                ? pod
                : null;
    }

    /** Creates the pod if it may start, with the project's bandwidth cap ({@code held}). */
    private RunStatus begin(Run run) {
        Application application = application(run);
        List<Release> releases =
                application == null ? List.of() : cache.releasesOfApplication(ObjectKey.of(application));
        RunPod wanted = RunPod.of(run, application, releases, zone.get());
        RunPlan plan = RunPlanner.withoutPod(run, wanted, "", clock.instant());
        if (plan.step() != RunPlan.Step.CREATE || !(wanted instanceof RunPod.Possible(Pod pod))) {
            return plan.status();
        }
        List<Pod> others = cache.podsOfProject(run.getMetadata().getNamespace());
        switch (RunPlacement.of(pod, others, nodes, clock.instant())) {
            case RunPlacement.Later _ -> {
                return plan.status();
            }
            case RunPlacement.OnNode beside -> pod.setSpec(beside.confine(pod.getSpec()));
            case RunPlacement.Anywhere _ -> steerToVolumes(pod);
        }
        try {
            Project project =
                    cache.projects().getIndexer().getByKey(run.getMetadata().getNamespace());
            return follow(
                    run,
                    client.resource(ProjectBandwidth.held(
                                    cache.withPodDefaults(pod), project == null ? null : project.getSpec()))
                            .create());
        } catch (KubernetesClientException e) {
            if (e.getStatus() == null
                    || !(ReplicaActions.REFUSALS.contains(e.getCode())
                            || e.getCode() == HttpURLConnection.HTTP_CONFLICT)) {
                throw e;
            }
            return RunPlanner.withoutPod(run, wanted, e.getStatus().getMessage(), clock.instant())
                    .status();
        }
    }

    private void steerToVolumes(Pod pod) {
        RunPlacement.claims(pod).stream()
                .map(name -> client.persistentVolumeClaims()
                        .inNamespace(pod.getMetadata().getNamespace())
                        .withName(name)
                        .get())
                .filter(Objects::nonNull)
                .forEach(claim -> VolumeTopology.steer(client, pod, claim));
    }

    private RunStatus follow(Run run, Pod pod) {
        String node = pod.getSpec().getNodeName();
        RunPlan plan = RunPlanner.withPod(run, pod, node == null ? NodeLife.READY : nodes.apply(node), clock.instant());
        switch (plan.step()) {
            case NOTHING, CREATE -> {}
            case STOP ->
                client.resource(pod)
                        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"activeDeadlineSeconds\":1}}");
            case DELETE -> ExactDeletion.end(client, pod);
            case DELETE_AT_ONCE -> ExactDeletion.endAtOnce(client, pod);
        }
        return plan.status();
    }

    /**
     * Writes the status. A failure's Event goes to the application, if any. Successes would flood its history, so they
     * go to the run.
     */
    private void report(Run run, RunStatus status) {
        ExactStatus.write(client, Run::new, run, status);
        if (status.phase().isOver() && status.reason() != null) {
            LOG.info("ended run={} reason={}", ObjectKey.of(run), status.reason());
            boolean failed = status.phase() == RunPhase.FAILED;
            Application application = failed ? application(run) : null;
            events.record(
                    application == null ? run : application,
                    failed ? EventRecorder.WARNING : EventRecorder.NORMAL,
                    status.reason(),
                    "run " + run.getMetadata().getName() + (failed ? " failed: " + status.message() : " succeeded"));
        }
    }

    private @Nullable Application application(Run run) {
        String name = run.getSpec().application();
        return name == null
                ? null
                : cache.applications()
                        .getIndexer()
                        .getByKey(new ObjectKey(run.getMetadata().getNamespace(), name).toString());
    }

    private Duration tidy() {
        RunRetention.surplus(cache.runs().getIndexer().list(), clock.instant())
                .forEach(run -> ExactDeletion.delete(client, run));
        return CLEANUP_INTERVAL;
    }

    @Override
    public void close() {
        parts.close();
    }
}
