// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.autoscale;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Condition;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.SystemNames;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Autoscaled;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.application.Phase;
import net.statemesh.daemon.Daemon;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.leader.NotLeadingException;
import net.statemesh.zone.plan.Conditions;
import net.statemesh.zone.plan.autoscale.Reading;
import net.statemesh.zone.plan.autoscale.ReplicaUse;
import net.statemesh.zone.plan.autoscale.Scaler;
import net.statemesh.zone.plan.autoscale.Target;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates every accepted application that is not stopped and has {@code spec.autoscaling} once a second, and
 * immediately when a sleeping one gets a request. It only writes the replica count into the status; the application
 * controller creates and deletes the pods.
 */
public final class AutoscaleController implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AutoscaleController.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Set<Integer> CONFLICT_CODES = Set.of(404, 409);

    private final KubernetesClient client;
    private final ZoneCache cache;
    private final EventRecorder events;
    private final Clock clock;
    private final Map<ObjectKey, Application> scaled = new ConcurrentHashMap<>();
    private final Map<String, Watched> byUid = new HashMap<>();
    private final Semaphore urgent = new Semaphore(0);
    private final TrafficWatch traffic;
    private final PodMetricsPoller use;
    private final Daemon daemon;

    private record Watched(Scaler scaler, MissingMetricsWarning blindness) {}

    /** Starts the controller, which makes no requests while no application uses autoscaling. */
    public AutoscaleController(KubernetesClient client, ZoneCache cache, EventRecorder events, Clock clock) {
        this.client = client;
        this.cache = cache;
        this.events = events;
        this.clock = clock;

        traffic = new TrafficWatch(client, AutoscaleController::millis, this::onTrafficReport);
        use = new PodMetricsPoller(client, AutoscaleController::millis, this::measuredProjects);
        cache.applications()
                .addEventHandler(ChangeHandler.of(this::changed, gone -> scaled.remove(ObjectKey.of(gone))));
        daemon = Daemon.start("autoscale", Set.of(), () -> {
            evaluateAll();
            if (urgent.tryAcquire(INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
                urgent.drainPermits();
            }
            return Duration.ZERO;
        });
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void changed(Application application) {
        ApplicationSpec spec = application.getSpec();
        if (spec == null
                || spec.autoscaling() == null
                || spec.stopped()
                || application.getMetadata().getDeletionTimestamp() != null) {
            scaled.remove(ObjectKey.of(application));
        } else {
            scaled.put(ObjectKey.of(application), application);
        }
    }

    private static Autoscaling autoscaling(Application application) {
        return Objects.requireNonNull(application.getSpec().autoscaling(), "no others are kept");
    }

    private void onTrafficReport() {
        if (scaled.entrySet().stream()
                .anyMatch(each -> each.getValue().wantedReplicas() == 0
                        && traffic.of(each.getKey()).any())) {
            urgent.release();
        }
    }

    private Set<String> measuredProjects() {
        return scaled.values().stream()
                .filter(application -> !measured(autoscaling(application)).isEmpty())
                .map(application -> application.getMetadata().getNamespace())
                .collect(Collectors.toSet());
    }

    private static List<Target> measured(Autoscaling spec) {
        return Stream.of(Target.CPU, Target.MEMORY)
                .filter(target -> target.in(spec) != null)
                .toList();
    }

    /** Runs on the loop's thread. {@code tend} maintains the ConfigMap of the routers' reports. */
    private void evaluateAll() {
        List<Application> all = List.copyOf(scaled.values());
        byUid.keySet()
                .retainAll(all.stream().map(each -> each.getMetadata().getUid()).collect(Collectors.toSet()));
        if (all.stream().anyMatch(application -> autoscaling(application).countsRequests())) {
            attempt(SystemNames.TRAFFIC_CONFIG_MAP, traffic::tend);
        }
        all.stream()
                .filter(AutoscaleController::isAccepted)
                .forEach(each -> attempt(ObjectKey.of(each).toString(), () -> evaluate(each)));
    }

    /** Isolates a failure from the other applications. The next round retries. */
    private static void attempt(String what, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            boolean expected = e instanceof NotLeadingException
                    || (e instanceof KubernetesClientException refused && CONFLICT_CODES.contains(refused.getCode()));
            if (!expected) {
                LOG.warn("autoscale key={} failed, will be tried again: {}", what, e.toString());
            }
        }
    }

    private static boolean isAccepted(Application application) {
        ApplicationStatus status = application.getStatus();
        return status != null
                && status.observedGeneration().equals(application.getMetadata().getGeneration())
                && status.condition(ConditionTypes.ACCEPTED)
                        .filter(Condition::holds)
                        .isPresent();
    }

    private void evaluate(Application application) {
        Scaler.Look look = look(application);
        Watched watched = byUid.computeIfAbsent(
                application.getMetadata().getUid(),
                _ -> new Watched(new Scaler(), new MissingMetricsWarning(look.nowMillis())));
        watched.blindness()
                .of(look)
                .ifPresent(text -> events.record(application, EventRecorder.WARNING, Reason.LOAD_UNKNOWN, text));
        watched.scaler().decide(look).or(() -> bySpec(application)).ifPresent(decision -> write(application, decision));
    }

    private Scaler.Look look(Application application) {
        ObjectKey key = ObjectKey.of(application);
        int replicas = application.wantedReplicas();
        Map<Target, Reading> readings = new EnumMap<>(Target.class);
        for (Target target : measured(autoscaling(application))) {
            List<Pod> pods = cache.podsOfProject(key.namespace()).stream()
                    .filter(pod -> ZoneCache.applicationKey(pod).equals(key.toString()))
                    .toList();
            readings.put(
                    target,
                    Reading.ofReplicas(
                            ReplicaUse.percents(target, pods, use.of(key.namespace()), clock.instant()),
                            application.admittedReplicas()));
        }
        return new Scaler.Look(
                millis(),
                autoscaling(application),
                application.getMetadata().getGeneration(),
                replicas,
                application.getStatus().phase() == Phase.DEPLOYING,
                traffic.of(key),
                readings);
    }

    /** Returns a decision that records a replica count which a spec change has already put into effect. */
    private static Optional<Scaler.Decision> bySpec(Application application) {
        Autoscaled before = application.getStatus().autoscaled();
        int replicas = application.wantedReplicas();
        if (before == null) {
            return Optional.of(new Scaler.Decision(replicas, Reason.AUTOSCALED, "autoscaling begins"));
        }
        if (before.replicas() == replicas) {
            return Optional.empty();
        }
        Autoscaling spec = autoscaling(application);
        return Optional.of(
                before.replicas() == 0
                        ? new Scaler.Decision(replicas, Reason.WOKEN, "its spec has changed")
                        : new Scaler.Decision(
                                replicas,
                                Reason.AUTOSCALED,
                                "its bounds are " + spec.minReplicas() + " and " + spec.maxReplicas() + " now"));
    }

    /** Fails with a conflict if the application has changed. */
    private void write(Application application, Scaler.Decision decision) {
        Autoscaled before = application.getStatus().autoscaled();
        Autoscaled decided = new Autoscaled(
                decision.replicas(),
                application.getMetadata().getGeneration(),
                decision.why(),
                Conditions.timestamp(clock.instant()));
        ExactStatus.write(
                client, Application::new, application, application.getStatus().withAutoscaled(decided));
        events.record(
                application,
                EventRecorder.NORMAL,
                decision.reason(),
                "replicas" + (before == null ? "" : " from " + before.replicas()) + " to " + decision.replicas() + ": "
                        + decision.why());
    }

    @Override
    public void close() {
        daemon.close();
        use.close();
        traffic.close();
    }
}
