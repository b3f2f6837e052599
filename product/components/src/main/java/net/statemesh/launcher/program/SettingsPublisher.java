// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.machine.Json;

/** Keeps the {@link OperatorSettings} on a node's Lease equal to those on its disk. The kubelet preserves the annotation. */
public final class SettingsPublisher {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    private static final int KUBELET_LEASE_SECONDS = 40;
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** A restore of the zone can change the Lease, so it is compared after this many turns. */
    private static final int TURNS_PER_CHECK = 24;

    private final NodePaths paths;
    private final String node;
    private String published = "";
    private int turns;

    public SettingsPublisher(NodePaths paths, String node) {
        this.paths = paths;
        this.node = node;
    }

    Duration take() throws IOException {
        if (++turns >= TURNS_PER_CHECK || !wanted().equals(published)) {
            publish();
        }
        return INTERVAL;
    }

    /** Creates the Lease if necessary, so that a new node has its settings before it is ready. */
    public void publish() throws IOException {
        String wanted = wanted();
        try (ApiClient api = new ApiClient(Kubeconfig.read(paths.node().kubeconfig()))) {
            Optional<JsonNode> lease = api.find(LEASES + "/" + node);
            ObjectNode change = Json.object();
            change.withObject("/metadata/annotations").put(OperatorSettings.ANNOTATION, wanted);
            if (lease.isPresent()) {
                if (!wanted.equals(lease.get()
                        .at("/metadata/annotations")
                        .path(OperatorSettings.ANNOTATION)
                        .asText())) {
                    api.mergePatch(LEASES + "/" + node, change);
                }
            } else if (!wanted.isEmpty()) {
                change.put("apiVersion", "coordination.k8s.io/v1").put("kind", "Lease");
                change.withObject("/metadata").put("name", node);
                change.putObject("spec").put("holderIdentity", node).put("leaseDurationSeconds", KUBELET_LEASE_SECONDS);
                api.create(LEASES, change);
            }
        }
        published = wanted;
        turns = 0;
    }

    private String wanted() throws IOException {
        boolean isExhausted = Files.exists(paths.network().resolve(OperatorSettings.TRAFFIC_EXHAUSTED));
        return OperatorSettings.read(paths.node().settings())
                .with(Map.of(
                        OperatorSettings.TRAFFIC_EXHAUSTED,
                        isExhausted ? "true" : "",
                        OperatorSettings.DISK_STATE,
                        DiskLimit.usage(paths).map(DiskLimit.Usage::state).orElse("")))
                .published();
    }
}
