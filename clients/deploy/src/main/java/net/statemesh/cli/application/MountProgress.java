// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ReplicaStatus;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.operation.DeployListener;

/**
 * Reports what a rollout's file systems and volumes are waiting for, and fails the wait if a file system has failed.
 * The first file system of a zone takes minutes. One instance serves one wait, on the waiting thread.
 */
final class MountProgress {
    static final Duration INTERVAL = Duration.ofSeconds(3);

    /** The master notices a file system's new Secret only after up to 30 seconds. */
    private static final int LOOKS_FOR_SECRET = 15;

    private final Function<String, Optional<JsonNode>> fileSystems;
    private final DeployListener listener;
    private final Set<String> ready = new HashSet<>();
    private List<String> shown = List.of();
    private int looks;

    /** @param fileSystems looks up a FileSystem by name */
    MountProgress(Function<String, Optional<JsonNode>> fileSystems, DeployListener listener) {
        this.fileSystems = fileSystems;
        this.listener = listener;
    }

    static MountProgress of(Applications applications, DeployListener listener) {
        String path = ApiPaths.fileSystems(applications.project()) + "/";
        return new MountProgress(name -> applications.api().find(path + ApiPaths.encode(name)), listener);
    }

    /**
     * Shows the causes that are new. A file system's own status comes first, because a kubelet does not report the
     * cause in the pod.
     */
    void show(JsonNode application) {
        looks++;
        List<String> causes = application.at("/spec/shared").findValuesAsText("name").stream()
                .filter(name -> !ready.contains(name))
                .flatMap(name -> causeOf(name).stream())
                .toList();
        if (causes.isEmpty()) {
            causes = Statuses.status(application).replicaStatuses().stream()
                    .filter(replica -> Reason.VOLUME_NOT_MOUNTED.equals(replica.reason()) && replica.message() != null)
                    .map(ReplicaStatus::message)
                    // A node repeats its last cause until its next attempt.
                    .filter(cause -> ready.stream().noneMatch(name -> cause.contains("'" + name + "' is not ready")))
                    .map("waiting for a mount: "::concat)
                    .limit(1)
                    .toList();
        }
        causes.stream().filter(cause -> !shown.contains(cause)).forEach(cause -> listener.progress("  " + cause));
        shown = causes;
    }

    private Optional<String> causeOf(String name) {
        Optional<JsonNode> fileSystem;
        try {
            fileSystem = fileSystems.apply(name);
        } catch (StateMeshException _) {
            return Optional.empty(); // A deploy token may not read file systems.
        }
        Optional<JsonNode> status = fileSystem.map(found -> found.path("status"));
        if (status.filter(found -> found.path("phase").asText().equals("Ready")).isPresent()) {
            ready.add(name);
            return Optional.empty();
        }
        fileSystem.ifPresent(found -> requireNotFailed(name, found));
        return Optional.of("waiting for the file system " + name + ": "
                + status.map(found -> found.path("message").textValue()).orElse("It is being created."));
    }

    /**
     * A file system with a bucket has been ready before. It can still be mounted, even if a later change has failed.
     */
    private void requireNotFailed(String name, JsonNode fileSystem) {
        JsonNode status = fileSystem.path("status");
        if (!status.path("phase").asText().equals("Failed")
                || status.hasNonNull("bucket")
                || status.path("observedGeneration").asLong()
                        < fileSystem.at("/metadata/generation").asLong()
                || (status.path("reason").asText().equals(Reason.SECRET_MISSING) && looks <= LOOKS_FOR_SECRET)) {
            return;
        }
        throw new StateMeshException(
                RolloutErrors.FAILED,
                "The file system '" + name + "' has failed, so no replica can mount it.",
                List.of(status.path("message").asText()),
                List.of("statemesh files info " + name, "fix the cause and deploy again"));
    }
}
