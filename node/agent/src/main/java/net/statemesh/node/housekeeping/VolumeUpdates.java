// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.housekeeping;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.daemon.Daemon;
import net.statemesh.node.container.PodFields;
import net.statemesh.node.cri.SandboxView;
import net.statemesh.node.kube.NodeApi.Following;
import net.statemesh.node.pod.NodeServices;
import net.statemesh.node.pod.PodWorkers;

/**
 * Propagates changes of mounted objects to running pods within about a second. It also renews their tokens and forgets
 * those of removed pods.
 */
public final class VolumeUpdates implements AutoCloseable {
    private static final Duration ROUND = Duration.ofSeconds(1);

    private final Daemon rounds;

    public VolumeUpdates(PodWorkers pods, NodeServices node) {
        MountedFiles files = new MountedFiles(node.volumes(), new ApiObjects(node));
        this.rounds = Daemon.start("volume-updates", Set.of(KubernetesClientException.class), () -> {
            node.tokens()
                    .keepOnly(pods.all().stream()
                            .map(pod -> pod.getMetadata().getUid())
                            .collect(Collectors.toSet()));
            files.round(pods.all().stream()
                    .filter(PodPhases::mayRun)
                    .map(pod -> fields(pod, pods, node))
                    .toList());
            return ROUND;
        });
    }

    private static PodFields fields(Pod pod, PodWorkers pods, NodeServices node) {
        String ip = pods.view(pod.getMetadata().getUid())
                .sandbox()
                .map(SandboxView::ip)
                .orElse("");
        return new PodFields(pod, ip, node.hostIp(), node.capacity());
    }

    /**
     * Reads objects from the API and caches them, so that containers that start during an API outage get data at least
     * as recent.
     */
    private record ApiObjects(NodeServices node) implements MountedFiles.Source {
        @Override
        public Following follow(MountedObject object, Runnable changed) {
            return switch (object.kind()) {
                case CONFIG_MAP -> node.api().followConfigMap(object.namespace(), object.name(), changed);
                case SECRET -> node.api().followSecret(object.namespace(), object.name(), changed);
            };
        }

        @Override
        public Optional<Map<String, byte[]>> read(MountedObject object) {
            Optional<Map<String, byte[]>> data = switch (object.kind()) {
                case CONFIG_MAP -> node.api().configMap(object.namespace(), object.name());
                case SECRET -> node.api().secret(object.namespace(), object.name());
            };
            node.known().learn(object.kind().word(), object.namespace(), object.name(), data);
            return data;
        }

        @Override
        public Optional<String> token(Pod pod, ServiceAccountTokenProjection wanted) {
            return node.tokens().of(pod, wanted);
        }
    }

    @Override
    public void close() {
        rounds.close();
    }
}
