// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Labels;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeLife;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.metering.node.NodeMeter;
import net.statemesh.node.Agent;
import net.statemesh.node.AgentConfig;
import net.statemesh.node.network.ZoneRanges;
import net.statemesh.tower.Operator;

/** The agent of a node: runs the pods that are placed there, in the node's containerd. */
public final class AgentProgram implements Program {
    private static final int KUBELET_PORT = 10_250;
    private static final int MILLIS_PER_CPU = 1_000;

    /** Where the agent of a node reads what it was told. */
    public static Path config(ZoneFolder folder, String node) {
        return folder.node(node).resolve("agent.json");
    }

    /** Where it keeps what it knows of its pods. */
    static Path state(ZoneFolder folder, String node) {
        return folder.node(node).resolve("agent");
    }

    @Override
    public String name() {
        return "agent";
    }

    @Override
    public boolean isOnNodes() {
        return true;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.LocalNode local)) {
            return List.of();
        }
        Site site = local.site();
        String node = local.node().name();
        Subject subject = new Subject("system:node:" + node, "system:nodes");
        return List.of(ProcessDefinition.ofConfig(
                        local.nameOf(name()),
                        "agent",
                        name(),
                        config(site.folder(), node),
                        () -> writeFiles(site, local.node()))
                .sharing(SharedProcess.MACHINE)
                .identities(List.of(new ZoneIdentity(
                        node,
                        subject,
                        Usage.CLIENT_AND_SERVER,
                        List.of(node),
                        List.of(local.node().address()))))
                .needs(site.folder().containerdSocket(node).toString())
                // An agent accepts requests only from the API server.
                .metricsAt(site.zone().apiUrl() + ApiPaths.node(node) + "/proxy/metrics")
                .readyUnlessApi(api -> missing(api, node)));
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return Optional.of(new Progress("nodes", String.join(" ", site.zone().nodeNames()) + " ready"));
    }

    @Override
    public List<String> loggers() {
        return List.of("net.statemesh.node.");
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(AgentProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        AgentConfig config = AgentConfig.read(options.file("--config"));
        Ipv4Range machines = ZoneRanges.ofNodes(Ipv4Range.of(config.address()));
        Path nodeKey = config.stateDirectory().resolveSibling("tower").resolve(Operator.NODE_KEY);
        ScratchContainerd.Place scratch =
                ContainerdProgram.scratch(config.stateDirectory().resolveSibling(""));
        ScratchContainerd.removeAll(scratch.root(), scratch.state());
        try (RoleLife life = new RoleLife();
                Agent agent = Agent.start(config, () -> ScratchContainerd.start(scratch));
                NodeMeter _ =
                        Meters.onNode(config.address(), machines, config.stateDirectory(), nodeKey, agent.usage())) {
            life.untilSignalled();
        }
    }

    /** What is missing until a node takes pods; empty when it is ready. */
    public static Optional<String> missing(ApiClient api, String node) {
        try {
            Optional<JsonNode> found = api.find(ApiPaths.node(node));
            if (found.isEmpty()) {
                return Optional.of(node + " has not registered yet");
            }
            NodeLife life = NodeLife.of(found.get());
            return life == NodeLife.READY
                    ? Optional.empty()
                    : Optional.of(node + " is not ready: " + why(found.get(), life));
        } catch (StateMeshException e) {
            return Optional.of("node " + node + ": " + Unanswered.text(e));
        }
    }

    /** What the condition says that decided. */
    private static String why(JsonNode node, NodeLife life) {
        String type = switch (life) {
            case DEAD -> ConditionTypes.ALIVE;
            case LOST -> ConditionTypes.LOST;
            case READY, NOT_READY, SILENT, GONE -> ConditionTypes.READY;
        };
        for (JsonNode condition : node.at("/status/conditions")) {
            if (condition.path("type").asText().equals(type)) {
                return condition.path("message").asText();
            }
        }
        return "it has no condition " + type;
    }

    private static void writeFiles(Site site, NodeRecord node) throws IOException {
        ZoneFolder folder = site.folder();
        ZoneRecord zone = site.zone();
        Path kubeconfig = folder.node(node.name()).resolve("kubeconfig");
        Files.createDirectories(state(folder, node.name()));
        site.storeKubeconfig(node.name(), "https://" + site.rootAddress() + ":" + zone.apiPort(), kubeconfig);
        Map<String, String> labels = new HashMap<>(Map.of(Labels.OPERATOR, zone.operatorOf(node)));
        // Elections and billing use the key, and both need a chain.
        if (!site.chain().rpcAt(site.rootAddress()).isEmpty()) {
            labels.put(
                    Labels.NODE_KEY, TowerProgram.operator(site, node).nodeKey().toString());
        }
        JsonFile.write(
                config(folder, node.name()),
                new AgentConfig(
                        node.name(),
                        zone.name(),
                        kubeconfig,
                        folder.containerdSocket(node.name()),
                        node.address(),
                        KUBELET_PORT,
                        node.podRange(),
                        state(folder, node.name()),
                        folder.certificate(node.name()),
                        folder.key(node.name()),
                        folder.certificate(ZonePki.ZONE_CA),
                        ContainerdProgram.networks(folder, node.name()),
                        site.cgroups().podsPath(node.name()),
                        NodeShare.podBytes(NodeShare.memoryBytes(zone.nodes().size())),
                        Runtime.getRuntime().availableProcessors() * MILLIS_PER_CPU,
                        labels,
                        zone.registry()));
    }
}
