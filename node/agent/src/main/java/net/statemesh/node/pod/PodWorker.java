// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Backoff;
import net.statemesh.node.cri.PodView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles one pod, from its admission to its removal.
 *
 * <p>Each step reads the pod from the runtime if the cached view is stale, asks {@link PodPlan} for a {@link Decision},
 * starts its actions, and reports a changed status. The worker then sleeps until a message arrives or the decision's
 * wake-up time. A failed action is recorded in {@link PodMemory} with a backoff, and a later plan proposes it again.
 * The loop ends when {@link Action.FinishDeletion} succeeds or the worker is abandoned.
 *
 * <p>One virtual thread owns all mutable state. Other threads post messages to its inbox, and read only the volatile
 * fields. Each action and status report runs on its own virtual thread with a snapshot of the pod and posts its result,
 * so a slow pull or hook never blocks the loop. At most one action runs per key, and at most one report.
 */
final class PodWorker {
    private static final Logger LOG = LoggerFactory.getLogger(PodWorker.class);
    private static final String REPORT = "report";
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);
    private static final Duration RUNTIME_RETRY = Duration.ofSeconds(2);
    private static final Backoff STEP_BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
    /** Limits the messages between two steps, so that a flood cannot starve reconciliation. */
    private static final int MAX_BATCH = 256;

    private final NodeServices node;
    private final PodActions actions;
    private final Consumer<String> ended;
    private final BlockingQueue<Message> inbox = new LinkedBlockingQueue<>();
    private final Map<String, Thread> running = new HashMap<>();
    private final StatusReport report;

    private volatile Pod pod;
    private volatile PodView view = PodView.NOTHING;
    private boolean gone;
    private boolean finished;
    private boolean abandoned;
    private boolean stale = true;
    private int consecutiveFailures;
    private PodMemory memory = PodMemory.EMPTY;
    private volatile Optional<Refusal> refused;

    /** Creates a worker. If {@code refused} is present, the pod fails without running. */
    PodWorker(Pod pod, Optional<Refusal> refused, NodeServices node, Consumer<String> ended) {
        this.pod = pod;
        this.refused = refused;
        this.node = node;
        this.actions = new PodActions(node);
        this.ended = ended;
        this.report = new StatusReport(node);
    }

    /** A state change that the worker's thread applies. */
    private interface Message {
        void apply();
    }

    void start() {
        Thread.ofVirtual().name("pod-" + pod.getMetadata().getName()).start(this::run);
    }

    void changed(Pod newer) {
        post(() -> {
            if (!images(newer).equals(images(pod))) {
                memory = memory.withoutFailures();
            }
            pod = newer;
            stale = stale || newer.getMetadata().getDeletionTimestamp() != null;
        });
    }

    private static List<String> images(Pod pod) {
        return pod.getSpec().getContainers().stream().map(Container::getImage).toList();
    }

    /** Signals that the API confirmed the pod's deletion. */
    void gone() {
        post(() -> gone = true);
    }

    /** Fails the pod permanently. Only the first reason counts. */
    void evict(Refusal why) {
        post(() -> {
            if (refused.isEmpty()) {
                refused = Optional.of(why);
                node.events().warning(pod, why.reason(), why.message());
            }
        });
    }

    boolean isRefused() {
        return refused.isPresent();
    }

    /** Signals that the pod's state in the runtime has changed. */
    void runtimeChanged() {
        post(() -> stale = true);
    }

    /** Stops the worker once its running actions have finished, without stopping the pod. */
    void abandon() {
        post(() -> {
            finished = true;
            abandoned = true;
        });
    }

    Pod pod() {
        return pod;
    }

    /** Returns the last observed runtime state. */
    PodView view() {
        return view;
    }

    private void post(Message message) {
        inbox.add(message);
    }

    private void run() {
        try {
            while (!finished) {
                waitUntil(attempt());
            }
            if (abandoned) {
                for (Thread action : running.values()) {
                    action.join();
                }
            }
            ended.accept(pod.getMetadata().getUid());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs one step and backs off after any exception, so that the pod never loses its worker. */
    private Instant attempt() {
        try {
            Instant wakeAt = step();
            consecutiveFailures = 0;
            return wakeAt;
        } catch (RuntimeException | Error e) {
            return backOff(e);
        }
    }

    private Instant backOff(Throwable e) {
        Duration pause = STEP_BACKOFF.after(++consecutiveFailures);
        LOG.error("pod={} failures={}, again in {}", name(), consecutiveFailures, pause, e);
        return node.clock().instant().plus(pause);
    }

    private Instant step() {
        Instant now = node.clock().instant();
        if (stale) {
            try {
                view = TerminationMessages.added(
                        node.runtime().observe(pod.getMetadata().getUid()), pod, node.paths());
                stale = false;
            } catch (StateMeshException e) {
                LOG.warn("pod={} the runtime does not respond: {}", name(), e.sentence());
                return now.plus(RUNTIME_RETRY);
            }
        }
        Decision decision = PodPlan.decide(new PodInput(pod, view, memory, gone, now, node.hostIp(), refused));
        memory = decision.memory();
        decision.actions().forEach(action -> begin(action, decision.status()));
        Instant retryReport = reportStatus(decision.status(), now);
        return retryReport.isBefore(decision.wakeAt()) ? retryReport : decision.wakeAt();
    }

    private void begin(Action action, PodStatus status) {
        if (action instanceof Action.CancelPull cancel) {
            Optional.ofNullable(running.get(Action.EnsureImage.key(cancel.container())))
                    .ifPresent(Thread::interrupt);
            return;
        }
        memory = memory.begun(action.key());
        PodActions.Target target = new PodActions.Target(pod, view, status, gone);
        running.put(action.key(), Thread.ofVirtual().name(action.key()).start(() -> perform(action, target)));
    }

    private void perform(Action action, PodActions.Target target) {
        String key = action.key();
        try {
            UnaryOperator<PodMemory> learned = actions.perform(action, target);
            post(() -> finishedAction(action, learned.apply(memory).done(key)));
        } catch (ActionFailed e) {
            failed(action, e.reason(), String.valueOf(e.getMessage()));
        } catch (StateMeshException e) {
            failed(action, e.code().code(), e.sentence());
        } catch (KubernetesClientException e) {
            String message = String.valueOf(e.getMessage());
            failed(action, Failure.API_AWAY, message, (before, now) -> Failure.apiAway(before, message, now));
        } catch (RuntimeException | Error e) {
            LOG.error("pod={} action={} failed", name(), key, e);
            failed(action, "InternalError", String.valueOf(e.getMessage()));
        }
    }

    private void failed(Action action, String reason, String message) {
        failed(action, reason, message, (before, now) -> Failure.after(before, reason, message, now));
    }

    private void failed(
            Action action, String reason, String message, BiFunction<@Nullable Failure, Instant, Failure> made) {
        String key = action.key();
        post(() -> {
            LOG.info("pod={} action={} reason={} message=\"{}\"", name(), key, reason, message);
            Failure failure =
                    made.apply(memory.failures().get(key), node.clock().instant());
            finishedAction(action, memory.failed(key, failure));
        });
    }

    private void finishedAction(Action action, PodMemory next) {
        running.remove(action.key());
        memory = next;
        stale = stale || !(action instanceof Action.RunProbe);
        finished = finished
                || (action instanceof Action.FinishDeletion && !next.failures().containsKey(action.key()));
    }

    /** Sends the status if it has changed. Returns when a failed report is due for a retry, or {@link Instant#MAX}. */
    private Instant reportStatus(PodStatus status, Instant now) {
        if (gone || finished || memory.isUnderWay(REPORT) || memory.isUnderWay(Action.FinishDeletion.KEY)) {
            return Instant.MAX;
        }
        if (!report.hasChanged(pod, status)) {
            return Instant.MAX;
        }
        if (report.retryAt().isAfter(now)) {
            return report.retryAt();
        }
        memory = memory.begun(REPORT);
        Pod about = pod;
        Thread.ofVirtual().name(REPORT).start(() -> {
            @Nullable RuntimeException failure = report.send(about, status);
            post(() -> {
                memory = memory.done(REPORT);
                report.sent(status, failure, node.clock().instant());
            });
        });
        return Instant.MAX;
    }

    private void waitUntil(Instant wakeAt) throws InterruptedException {
        Duration wait = wakeAt.equals(Instant.MAX)
                ? LONGEST_WAIT
                : Duration.between(node.clock().instant(), wakeAt);
        long nanos = Math.clamp(wait.toNanos(), 0, LONGEST_WAIT.toNanos());
        Message message = finished ? null : inbox.poll(nanos, TimeUnit.NANOSECONDS);
        for (int i = 0; i < MAX_BATCH && message != null; i++) {
            apply(message);
            message = inbox.poll();
        }
        if (message != null) {
            apply(message);
        }
    }

    private void apply(Message message) {
        try {
            message.apply();
        } catch (RuntimeException e) {
            LOG.error("pod={} a state update could not be applied", name(), e);
        }
    }

    private String name() {
        return Objects.toString(pod.getMetadata().getNamespace()) + "/"
                + pod.getMetadata().getName();
    }
}
