// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.node.RuntimeFeature;
import net.statemesh.api.node.RuntimeVersions;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.containerd.RuntimeExecutables;
import net.statemesh.launcher.host.Host;
import net.statemesh.node.kube.KubernetesApi;
import org.jspecify.annotations.Nullable;

/** Keeps the conditions RuntimeVulnerable and FileSystemIdmap of an enrolled node up to date. */
final class RuntimeCondition {
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    private volatile @Nullable RuntimeVersions reported;

    Daemon reportTo(KubernetesApi api) {
        return Daemon.start("runtime-condition", Set.of(IOException.class, KubernetesClientException.class), () -> {
            RuntimeVersions versions = RuntimeExecutables.versionsOn(searchPath());
            if (!versions.equals(reported)) {
                api.patchNodeStatus(new NodeBuilder()
                        .withNewStatus()
                        .withConditions(of(versions, Instant.now()))
                        .addNewCondition()
                        .withType(RuntimeFeature.IDMAP_CONDITION)
                        .withStatus("True")
                        .withMessage("the file system driver allows idmapped mounts on Linux 6.12 or later")
                        .withLastTransitionTime(
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                        .endCondition()
                        .endStatus()
                        .build());
                reported = versions;
            }
            return INTERVAL;
        });
    }

    static String searchPath() throws IOException {
        return RuntimeExecutables.usedBy(Host.services().installed())
                .orElse(RuntimeExecutables.OF_DISTRIBUTION)
                .searchPath();
    }

    static NodeCondition of(RuntimeVersions versions, Instant now) {
        Optional<String> problem = versions.problem();
        return new NodeConditionBuilder()
                .withType(ConditionTypes.RUNTIME_VULNERABLE)
                .withStatus(problem.isPresent() ? "True" : "False")
                .withReason(problem.isPresent() ? Reason.KNOWN_ESCAPES : Reason.NO_KNOWN_ESCAPES)
                .withMessage(problem.map(text -> text + "; on the node, " + RuntimeVersions.REMEDY)
                        .orElse("the node has runc " + versions.runc() + " and containerd " + versions.containerd()))
                .withLastTransitionTime(now.truncatedTo(ChronoUnit.SECONDS).toString())
                .build();
    }
}
