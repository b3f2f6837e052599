// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.SettingsFile;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.machine.Json;

/** Keeps the {@link OperatorSettings} on a node's Lease and in their backup equal to its file. The kubelet preserves the annotation. */
public final class SettingsPublisher {
    private static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/" + SystemNames.NODE_LEASE_NAMESPACE + "/leases";
    private static final String NODES = "/api/v1/nodes";
    private static final int KUBELET_LEASE_SECONDS = 40;
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The Lease is compared after this many turns, because a deleted or restored one keeps new pods off the node. */
    static final int TURNS_PER_CHECK = 4;

    private final NodePaths paths;
    private final String node;
    private Optional<String> published = Optional.of("");
    private int turns;
    private boolean isNodeMarked;

    public SettingsPublisher(NodePaths paths, String node) {
        this.paths = paths;
        this.node = node;
    }

    Duration take() throws IOException {
        Optional<SettingsFile> stored;
        try {
            stored = SettingsFile.read(paths.node().settings());
            if (stored.isPresent()) {
                // An earlier release or an editor writes no backup.
                stored.get().backUp();
            }
        } catch (IOException e) {
            // A full disk or a loss must still be published.
            publishIfDue(SettingsFile.lastValid(paths.node().settings()));
            throw e;
        }
        publishIfDue(Optional.of(stored.map(SettingsFile::settings).orElse(OperatorSettings.NONE)));
        return INTERVAL;
    }

    private void publishIfDue(Optional<OperatorSettings> settings) throws IOException {
        Optional<String> wanted = settings.isPresent() ? Optional.of(wanted(settings.get())) : Optional.empty();
        if (++turns >= TURNS_PER_CHECK || !wanted.equals(published)) {
            publish(wanted);
        }
    }

    /** Creates the Lease if necessary, so that a new node has its settings before it is ready. */
    public void publish() throws IOException {
        publish(Optional.of(wanted(OperatorSettings.read(paths.node().settings()))));
    }

    /** If the settings are lost, the Lease keeps its refusals and its pause. */
    private void publish(Optional<String> known) throws IOException {
        try (ApiClient api = new ApiClient(Kubeconfig.read(paths.node().kubeconfig()))) {
            Optional<JsonNode> lease = api.find(LEASES + "/" + node);
            String wanted = known.orElseGet(() -> OperatorSettings.ofPublished(
                            lease.map(SettingsPublisher::textOf).orElse(""))
                    .lost()
                    .published());
            if (lease.isPresent() || !wanted.equals(OperatorSettings.NONE.published())) {
                write(api, lease, wanted);
            }
        }
        published = known;
        turns = 0;
    }

    private static String textOf(JsonNode lease) {
        return lease.at("/metadata/annotations")
                .path(OperatorSettings.ANNOTATION)
                .asText();
    }

    /** Marks the Node after each change of the Lease, because both may have been replaced. */
    private void write(ApiClient api, Optional<JsonNode> lease, String wanted) {
        ObjectNode change = annotation(OperatorSettings.ANNOTATION, wanted);
        if (lease.isEmpty()) {
            isNodeMarked = false;
            change.put("apiVersion", "coordination.k8s.io/v1").put("kind", "Lease");
            change.withObject("/metadata").put("name", node);
            change.putObject("spec").put("holderIdentity", node).put("leaseDurationSeconds", KUBELET_LEASE_SECONDS);
            api.create(LEASES, change);
        } else if (!wanted.equals(textOf(lease.get()))) {
            isNodeMarked = false;
            api.mergePatch(LEASES + "/" + node, change);
        }
        if (!isNodeMarked) {
            api.mergePatch(NODES + "/" + node, annotation(OperatorSettings.PUBLISHES_ANNOTATION, "true"));
            isNodeMarked = true;
        }
    }

    private static ObjectNode annotation(String key, String value) {
        ObjectNode patch = Json.object();
        patch.withObject("/metadata/annotations").put(key, value);
        return patch;
    }

    private String wanted(OperatorSettings settings) throws IOException {
        boolean isExhausted = Files.exists(paths.network().resolve(OperatorSettings.TRAFFIC_EXHAUSTED));
        return settings.with(Map.of(
                        OperatorSettings.TRAFFIC_EXHAUSTED,
                        isExhausted ? "true" : "",
                        OperatorSettings.DISK_STATE,
                        DiskLimit.usage(paths, settings)
                                .map(DiskLimit.Usage::state)
                                .orElse("")))
                .published();
    }
}
