// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.zone;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.build.BuildErrors;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.protocol.BuilderPod;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.manifest.PodTrouble;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.PlanText;

/**
 * The Job of one build. Closing deletes it. If the client dies instead, the pod exits and the zone deletes the Job.
 *
 * @param usedBefore the usage of the project's quotas without this Job
 */
record BuildJob(ApiClient api, String project, String name, BuildSize size, List<JsonNode> usedBefore)
        implements AutoCloseable {
    private static final Duration KEPT = Duration.ofSeconds(30);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration QUOTA_DELAY = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int LOOKS_FOR_CAUSE = 15;
    private static final int MAX_NAME_PART = 40;
    private static final List<String> LIMITS_ADVICE = List.of(
            "--build-cpu and --build-memory set the size of the build",
            "stop another workload of the project, or ask the zone administrator for a larger quota");

    static void requirePermission(ApiClient api, String project) {
        ObjectNode review = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "authorization.k8s.io/v1")
                .put("kind", "SelfSubjectAccessReview");
        review.withObject("/spec/resourceAttributes")
                .put("group", "batch")
                .put("resource", "jobs")
                .put("verb", "create")
                .put("namespace", project);
        if (!api.create("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review)
                .at("/status/allowed")
                .asBoolean()) {
            throw new StateMeshException(
                    BuildErrors.NOT_ALLOWED,
                    "A build in the zone is a Job, and '" + api.who().user() + "' may not create Jobs in project '"
                            + project + "'.",
                    "sign in as an owner of the project",
                    "with a deploy token, build on a Linux machine with buildah");
        }
    }

    static BuildJob create(ApiClient api, BuildRequest request, String image, BuildSize wanted) {
        List<JsonNode> quotas = quotas(api, request.project());
        BuildSize size = wanted.within(quotas);
        JsonNode job = api.create(jobs(request.project()), manifest(request.application(), image, size));
        return new BuildJob(api, request.project(), job.at("/metadata/name").asText(), size, usage(quotas));
    }

    /** The pod is root in its container, as any pod can be, and has no service account token, Secret or volume. */
    static ObjectNode manifest(String application, String image, BuildSize size) {
        ObjectNode job = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "batch/v1")
                .put("kind", "Job");
        ObjectNode labels = job.objectNode()
                .put("app.kubernetes.io/component", "build")
                .put("app.kubernetes.io/part-of", application);
        job.putObject("metadata")
                .put(
                        "generateName",
                        "build-" + application.substring(0, Math.min(application.length(), MAX_NAME_PART)) + "-")
                .set("labels", labels);
        job.putObject("spec")
                .put("backoffLimit", 0)
                .put("activeDeadlineSeconds", BuilderPod.TIME_LIMIT.toSeconds())
                .put("ttlSecondsAfterFinished", KEPT.toSeconds());
        job.withObject("/spec/template/metadata").set("labels", labels);
        job.withObject("/spec/template/spec")
                .put("restartPolicy", "Never")
                .put("automountServiceAccountToken", false)
                .put("enableServiceLinks", false)
                .put("shareProcessNamespace", true)
                .put("terminationGracePeriodSeconds", 1)
                .putArray("containers")
                .add(container(BuilderPod.BUILD_CONTAINER, image, size.withoutTools()))
                .add(container(BuilderPod.TOOLS_CONTAINER, image, BuildSize.TOOLS));
        return job;
    }

    private static ObjectNode container(String name, String image, BuildSize size) {
        ObjectNode container =
                JsonNodeFactory.instance.objectNode().put("name", name).put("image", image);
        container.putArray("command").add(BuilderPod.HOLD).add(name);
        container
                .putObject("securityContext")
                .put("allowPrivilegeEscalation", false)
                .putObject("seccompProfile")
                .put("type", "RuntimeDefault");
        container
                .withObject("/resources/requests")
                .put("cpu", size.cpu())
                .put("memory", size.memory())
                .put("ephemeral-storage", "512Mi");
        container
                .withObject("/resources/limits")
                .put("cpu", size.cpu())
                .put("memory", size.memory())
                .put("ephemeral-storage", "10Gi");
        return container;
    }

    /** Returns the name of the pod once it runs. */
    String awaitPod(DeployListener listener) {
        Instant deadline = Instant.now().plus(START_TIMEOUT);
        String reported = "";
        while (Instant.now().isBefore(deadline)) {
            Optional<JsonNode> pod = pod();
            if (pod.isEmpty()) {
                rejectIfRefused();
            } else if (runs(pod.get())) {
                return pod.get().at("/metadata/name").asText();
            } else if (hasEnded(pod.get())) {
                throw notStarted(causes(pod.get()));
            }
            String trouble = pod.flatMap(PodTrouble::of).map(PodTrouble::words).orElse(reported);
            if (!trouble.equals(reported)) {
                listener.progress("  the build is waiting: " + trouble);
                reported = trouble;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw notStarted(List.of("it is not running after " + START_TIMEOUT.toMinutes() + " minutes", reported));
    }

    private void rejectIfRefused() {
        List<String> refusals = api
                .list(ApiPaths.events(project) + "?fieldSelector=" + ApiPaths.encode("involvedObject.name=" + name))
                .stream()
                .filter(event -> event.path("type").asText().equals("Warning"))
                .map(event -> event.path("message").asText())
                .limit(1)
                .toList();
        if (!refusals.isEmpty()) {
            throw notStarted(refusals);
        }
        api.get(jobs(project) + "/" + name); // throws if the Job was deleted
    }

    /** Explains a broken connection. The node needs a moment to report why a pod has terminated. */
    StateMeshException lost(IOException cause, List<String> builderErrors) {
        List<String> evidence = List.of(Objects.toString(cause.getMessage(), "the connection to its pod ended"));
        for (int look = 0; look < LOOKS_FOR_CAUSE && !Thread.currentThread().isInterrupted(); look++) {
            Optional<JsonNode> pod = pod();
            if (pod.isEmpty() || hasEnded(pod.get())) {
                evidence = pod.map(BuildJob::causes)
                        .orElse(List.of("its pod was deleted, or it exceeded the limit of "
                                + BuilderPod.TIME_LIMIT.toMinutes() + " minutes"));
                break;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        return new StateMeshException(
                BuildErrors.LOST,
                "The build ended without a result, and nothing was deployed.",
                Stream.concat(evidence.stream(), builderErrors.stream()).toList(),
                List.of("deploy again", "if it ran out of memory: --build-memory 4Gi"),
                cause);
    }

    /**
     * After closing, waits a limited time until the pod's share of the node and of the quota is free, because the
     * rollout may need it.
     */
    void awaitRelease() {
        pauseWhile(() -> pod().isPresent(), RELEASE_TIMEOUT);
        // Other workloads change the usage too, so this wait is short.
        pauseWhile(() -> !usage(quotas(api, project)).equals(usedBefore), QUOTA_DELAY);
    }

    private static void pauseWhile(BooleanSupplier condition, Duration limit) {
        Instant deadline = Instant.now().plus(limit);
        while (condition.getAsBoolean() && Instant.now().isBefore(deadline)) {
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static List<JsonNode> quotas(ApiClient api, String project) {
        return api.listIfAllowed("/api/v1/namespaces/" + project + "/resourcequotas");
    }

    private static List<JsonNode> usage(List<JsonNode> quotas) {
        return quotas.stream().map(quota -> quota.at("/status/used")).toList();
    }

    private Optional<JsonNode> pod() {
        return api.list(ApiPaths.pods(project, "job-name=" + name)).stream().findFirst();
    }

    private static boolean runs(JsonNode pod) {
        JsonNode containers = pod.at("/status/containerStatuses");
        return containers.size() == pod.at("/spec/containers").size()
                && containers
                        .valueStream()
                        .allMatch(container -> container.path("state").has("running"));
    }

    private static boolean hasEnded(JsonNode pod) {
        return pod.at("/status/phase").asText().matches("Failed|Succeeded")
                || pod.at("/status/containerStatuses")
                        .valueStream()
                        .anyMatch(container -> container.path("state").has("terminated"));
    }

    private static List<String> causes(JsonNode pod) {
        return Stream.concat(
                        Stream.of(pod.at("/status/message").asText()),
                        PodTrouble.of(pod).map(PodTrouble::words).stream())
                .filter(line -> !line.isEmpty())
                .map(PlanText::printable)
                .toList();
    }

    private StateMeshException notStarted(List<String> evidence) {
        return new StateMeshException(
                BuildErrors.NOT_STARTED,
                "The build cannot start in project '" + project + "'.",
                evidence,
                LIMITS_ADVICE);
    }

    private static String jobs(String project) {
        return "/apis/batch/v1/namespaces/" + project + "/jobs";
    }

    @Override
    public void close() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            api.delete(jobs(project) + "/" + name);
        } catch (StateMeshException _) {
            // The pod exits without its client, and the Job then expires.
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
