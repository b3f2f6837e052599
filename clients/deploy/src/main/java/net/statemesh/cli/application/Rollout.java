// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.operation.DeployListener;

/**
 * Waits until one change of an application succeeds, fails or times out. It only reads: the master performs the rollout
 * and any rollback, and continues if this client exits.
 *
 * <p>{@link ObjectStates} lists and watches the Application, and retries while the API server is unavailable.
 * {@link RolloutVerdict} classifies each status, and ignores one that predates the change's generation. Success returns
 * the application. A failure or rollback throws at once, with the reason and, if a container ran, its last log lines.
 * Otherwise the wait continues, and the last verdict supplies the cause for a timeout. A closed port, a failing probe
 * or a tolerated crash loop is reported as the failure only at the timeout, because the replica may still be starting.
 *
 * <p>The methods block, and call the listener on the calling thread. The only other thread reads the watch. Each call
 * keeps its state in local variables.
 */
public final class Rollout {
    private static final int LOG_LINES = 20;
    /** Only the first line states the cause. The log lines are quoted separately. */
    private static final int MAX_CAUSE_LINES = 1;

    private final Applications applications;
    private final DeployListener listener;
    private final Logs logs;
    private final int toleratedRestarts;

    public Rollout(Applications applications, DeployListener listener) {
        this(applications, listener, 0);
    }

    /**
     * Creates a rollout that tolerates crashes while an application's dependencies may still be starting.
     *
     * @param toleratedRestarts the restart count of a replica at which a crash loop counts as a failure
     */
    public Rollout(Applications applications, DeployListener listener, int toleratedRestarts) {
        this.toleratedRestarts = toleratedRestarts;
        this.applications = applications;
        this.listener = listener;
        this.logs = new Logs(applications.api(), applications.project());
    }

    /**
     * Waits until the master has observed {@code generation} and the phase is {@code wanted}, and returns the
     * application. If the spend limit admits only some replicas, it waits for those and warns. Throws if the change
     * fails, is rolled back or times out, if a file system that it mounts fails, or if the application is deleted.
     */
    public ApplicationView await(String name, long generation, Phase wanted, Duration timeout) {
        AtomicReference<RolloutVerdict.Underway> last =
                new AtomicReference<>(new RolloutVerdict.Underway("the zone has not responded yet"));
        AtomicReference<ApplicationStatus> seen = new AtomicReference<>(ApplicationStatus.NONE);
        AtomicReference<JsonNode> latest = new AtomicReference<>(MissingNode.getInstance());
        MountProgress mounts = MountProgress.of(applications, listener);
        Runnable showMounts = () -> {
            if (wanted == Phase.SERVING) {
                mounts.show(Objects.requireNonNull(latest.get()));
            }
        };
        return states(name)
                .await(
                        timeout,
                        state -> {
                            JsonNode object = state.orElseThrow(() -> gone(name));
                            latest.set(object);
                            ApplicationStatus status = Statuses.status(object);
                            RolloutVerdict verdict =
                                    tolerateRestarts(RolloutVerdict.of(status, generation, wanted), status);
                            seen.set(status);
                            if (status.observedGeneration() >= generation) {
                                listener.replicas(status.replicaStatuses());
                            }
                            return switch (verdict) {
                                case RolloutVerdict.Reached reached -> Optional.of(ApplicationView.of(object));
                                case RolloutVerdict.HeldBack held ->
                                    Optional.of(warnOfHeldBack(ApplicationView.of(object), held.admitted()));
                                case RolloutVerdict.Failed failed -> throw failure(name, failed, status);
                                case RolloutVerdict.RolledBack back -> throw rolledBack(name, back.failure(), status);
                                case RolloutVerdict.Underway underway -> {
                                    last.set(underway);
                                    yield Optional.empty();
                                }
                            };
                        },
                        MountProgress.INTERVAL,
                        showMounts)
                .orElseThrow(() -> timedOut(
                        name, wanted, timeout, Objects.requireNonNull(last.get()), Objects.requireNonNull(seen.get())));
    }

    private ApplicationView warnOfHeldBack(ApplicationView application, int admitted) {
        listener.progress("  ! '" + application.name() + "' is up to date and serves with " + admitted + " of "
                + application.wantedReplicas() + " replicas. The rest wait until the spend limit covers them. Request"
                + " fewer, or raise the limit with 'statemesh bill limit AMOUNT'.");
        return application;
    }

    private RolloutVerdict tolerateRestarts(RolloutVerdict verdict, ApplicationStatus status) {
        return verdict instanceof RolloutVerdict.Failed failed
                        && failed.reason().equals(Reason.CRASH_LOOPING)
                        && status.replicaStatuses().stream().allMatch(replica -> replica.restarts() < toleratedRestarts)
                        && toleratedRestarts > 0
                ? new RolloutVerdict.Underway(failed.message(), Optional.of(failed))
                : verdict;
    }

    /** Waits until the application no longer exists, and throws on timeout. */
    public void awaitGone(String name, Duration timeout) {
        boolean gone = states(name)
                .await(timeout, state -> state.isEmpty() ? Optional.of(true) : Optional.empty())
                .isPresent();
        if (!gone) {
            throw new StateMeshException(
                    RolloutErrors.TIMEOUT,
                    "'" + name + "' is still terminating after " + timeout.toSeconds() + " s.",
                    "statemesh apps explain " + name);
        }
    }

    private ObjectStates states(String name) {
        return new ObjectStates(applications.api(), ApiPaths.applications(applications.project()), name);
    }

    private StateMeshException failure(String name, RolloutVerdict.Failed failed, ApplicationStatus status) {
        ErrorCode code = RolloutErrors.forReason(failed.reason());
        if (code.equals(Projects.SUSPENDED)) {
            return new StateMeshException(
                    code,
                    "'" + name + "' cannot start: " + sentence(failed.reason(), failed.message()) + ".",
                    List.of("the change is saved, and takes effect once the zone's administrator resumes the project"),
                    List.of("statemesh projects list"));
        }
        if (code.equals(BillingErrors.PAUSED) || code.equals(BillingErrors.BEYOND_LIMIT)) {
            return new StateMeshException(
                    code,
                    "'" + name + "' cannot start yet: " + sentence(failed.reason(), failed.message()) + ".",
                    List.of(failed.message(), "the change is saved, and takes effect once the project can pay for it"),
                    List.of("statemesh bill"));
        }
        List<String> evidence = new ArrayList<>();
        failed.message().lines().forEach(evidence::add);
        ReleaseFailure kept = status.release() == null ? null : status.release().failure();
        if (kept != null && failed.reason().equals(Reason.RELEASE_COMMAND_FAILED)) {
            evidence.addAll(quoted(name, kept.logLines()));
        } else if (hasRun(failed.reason())) {
            String writer = failed.replica().isEmpty() ? name : failed.replica();
            evidence.addAll(quoted(writer, logs.last(name, failed.replica(), LOG_LINES)));
        }
        evidence.add(
                status.readyReplicas() > 0
                        ? "the old version keeps serving with " + Words.count(status.readyReplicas(), "replica")
                        : "no replica is serving; the application is kept so that you can inspect it");
        List<String> next =
                new ArrayList<>(List.of("statemesh apps explain " + name, "fix the cause and deploy again"));
        if (failed.reason().equals(Reason.CRASH_LOOPING)) {
            next.addFirst("statemesh apps logs " + name + " --previous");
        }
        if (status.readyReplicas() == 0) {
            next.add("statemesh apps delete " + name);
        }
        if (RolloutVerdict.MAY_BE_STARTING.contains(failed.reason())) {
            next.addFirst("a longer --timeout, if it is still starting");
        }
        return new StateMeshException(
                code,
                "'" + name + "' failed to start: " + sentence(failed.reason(), failed.message()) + ".",
                evidence,
                next);
    }

    private static StateMeshException rolledBack(String name, ReleaseFailure failure, ApplicationStatus status) {
        List<String> evidence = new ArrayList<>();
        evidence.add("release " + failure.release() + " was rolled back to release " + failure.rolledBackTo()
                + ", which serves with " + Words.count(status.readyReplicas(), "replica"));
        failure.message().lines().limit(MAX_CAUSE_LINES).forEach(evidence::add);
        evidence.addAll(quoted(Objects.requireNonNullElse(failure.replica(), name), failure.logLines()));
        return new StateMeshException(
                RolloutErrors.forReason(failure.reason()),
                "'" + name + "' was rolled back: " + sentence(failure.reason(), failure.message()) + ".",
                evidence,
                List.of(
                        "statemesh apps releases " + name,
                        "fix the cause and deploy again",
                        "statemesh apps explain " + name));
    }

    public static List<String> quoted(String writer, List<String> logLines) {
        Stream<String> title = logLines.isEmpty() ? Stream.empty() : Stream.of("last log lines of " + writer + ":");
        return Stream.concat(title, logLines.stream().map(line -> "  | " + line))
                .toList();
    }

    private static boolean hasRun(String reason) {
        return switch (reason) {
            case Reason.IMAGE_PULL_FAILED,
                    Reason.IMAGE_PULL_INTERRUPTED,
                    Reason.UNSCHEDULABLE,
                    Reason.QUOTA_EXCEEDED,
                    Reason.BEYOND_SPEND_LIMIT,
                    Reason.PROJECT_SUSPENDED,
                    Reason.OUT_OF_FUNDS,
                    Reason.SPEND_LIMIT_REACHED,
                    Reason.SECRET_MISSING,
                    Reason.HOST_TAKEN,
                    Reason.PRIORITY_NOT_ALLOWED,
                    Reason.REPLICA_NOT_CREATED,
                    Reason.INVALID -> false;
            default -> true;
        };
    }

    private static String sentence(String reason, String message) {
        return switch (reason) {
            case Reason.IMAGE_PULL_FAILED, Reason.IMAGE_PULL_INTERRUPTED -> "its image cannot be pulled";
            case Reason.CRASH_LOOPING -> "its container keeps exiting";
            case Reason.PORT_NOT_LISTENING -> "it is running, but not listening on its declared port";
            case Reason.UNSCHEDULABLE ->
                Stream.of(RuntimeFeature.values()).map(RuntimeFeature::absence).anyMatch(message::contains)
                        ? "no available node supports the isolation that it requires"
                        : "no node has enough capacity for it";
            case Reason.QUOTA_EXCEEDED -> "the project's quota does not allow it";
            case Reason.BEYOND_SPEND_LIMIT -> "the project's spend limit does not cover it";
            case Reason.OUT_OF_FUNDS, Reason.SPEND_LIMIT_REACHED -> "billing has paused its project";
            case Reason.PROJECT_SUSPENDED -> "its project is suspended";
            case Reason.SECRET_MISSING -> "a Secret that it references does not exist";
            case Reason.HOST_TAKEN -> "another application has its address";
            case Reason.PRIORITY_NOT_ALLOWED -> "its project is not allowed to use this priority";
            case Reason.INVALID -> "the zone does not accept it";
            case Reason.REPLICA_NOT_CREATED -> "the API server refuses its replicas";
            case Reason.OUT_OF_MEMORY -> "it needs more memory than its limit";
            case Reason.CONTAINER_NOT_STARTED -> "its container cannot be started";
            case Reason.PROBE_FAILED -> "it runs, but its probe fails";
            case Reason.DEADLINE_EXCEEDED -> "it was not ready in time";
            case Reason.RELEASE_COMMAND_FAILED -> "its release command failed";
            default -> reason;
        };
    }

    private StateMeshException timedOut(
            String name, Phase wanted, Duration timeout, RolloutVerdict.Underway last, ApplicationStatus status) {
        if (last.otherwise().isPresent()) {
            return failure(name, last.otherwise().get(), status);
        }
        return new StateMeshException(
                RolloutErrors.TIMEOUT,
                "'" + name + "' is not " + Words.of(wanted) + " after " + timeout.toSeconds() + " s.",
                List.of(last.cause()),
                List.of("statemesh apps explain " + name, "statemesh apps logs " + name, "--timeout 15m"));
    }

    private StateMeshException gone(String name) {
        return new StateMeshException(
                RolloutErrors.GONE, "'" + name + "' was deleted meanwhile.", "statemesh apps list");
    }
}
