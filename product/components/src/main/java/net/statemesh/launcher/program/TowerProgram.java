// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Metrics;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneRecord.NodeRecord;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;
import net.statemesh.tower.TowerService;

/** The Tower Service of a node. It runs on the node, and so loses power and link with it. */
public final class TowerProgram implements Program {
    private static final String NAME = "tower";
    private static final int STATUS_PORT = 10_260;

    /** The process of that node. */
    public static String component(String node) {
        return Programs.onNode(new TowerProgram(), node);
    }

    /** The keys of a node's tower. Every node has them, so that a chain can give them money before elections are wanted. */
    public static Operator operator(Site site, NodeRecord node) {
        return new Operator(config(site, node));
    }

    private static TowerConfig config(Site site, NodeRecord node) {
        return new TowerConfig(
                site.folder().node(node.name()).resolve(NAME),
                site.chain().rpcAt(site.rootAddress()),
                site.zone().name(),
                node.name(),
                status(node));
    }

    private static String status(NodeRecord node) {
        return node.address() + ":" + STATUS_PORT;
    }

    /** Where the Tower Services listen once they run. */
    static List<String> statusAddresses(Site site) {
        return nodes(site).stream().map(TowerProgram::status).toList();
    }

    private static List<NodeRecord> nodes(Site site) {
        return site.chain().elections() ? site.zone().nodes() : List.of();
    }

    /** What keeps the running Tower Services of these nodes from their work, in their own words. */
    public static List<String> troubles(Site site, List<String> reachable) {
        return nodes(site).stream()
                .filter(node -> reachable.contains(node.name()))
                .flatMap(node -> ReadyPage.complaint(status(node))
                        .filter(text -> !text.startsWith(TowerService.WAITS))
                        .map(text -> component(node.name()) + ": " + text)
                        .stream())
                .toList();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isOnNodes() {
        return true;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return switch (place) {
            case Placement.LocalNode node when node.site().chain().elections() -> List.of(onLocalNode(node));
            // Joining writes the file once the tower can be registered.
            case Placement.EnrolledNode node
            when Files.exists(node.paths().towerConfig()) ->
                List.of(definition(NAME, node.paths().towerConfig(), () -> {}));
            case Placement.LocalNode _, Placement.EnrolledNode _, Placement.Control _ -> List.of();
        };
    }

    private static ProcessDefinition definition(String name, Path file, ProcessDefinition.Step write) {
        return ProcessDefinition.ofConfig(name, "Tower Service", NAME, file, write)
                .sharing(SharedProcess.MACHINE);
    }

    private static ProcessDefinition onLocalNode(Placement.LocalNode place) {
        Path file = place.home().resolve("tower.json");
        String status = status(place.node());
        return definition(
                        place.nameOf(NAME),
                        file,
                        () -> PrivateFile.write(
                                file, config(place.site(), place.node()).toJson()))
                .metricsAt("http://" + status + Metrics.PATH)
                .readyUnless(() -> ReadyPage.unlessListening(status)
                        .or(() -> ReadyPage.complaint(status).filter(text -> text.startsWith(TowerService.WAITS))));
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return nodes(site).isEmpty()
                ? Optional.empty()
                : Optional.of(new Progress("towers", "one on each node · the chain elects every minute"));
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(TowerProgram::run));
    }

    private static void run(RoleOptions options) throws InterruptedException {
        Path file = options.file("--config");
        TowerConfig config = TowerConfig.read(file);
        Path settings = Objects.requireNonNull(file.toAbsolutePath().getParent());
        Supplier<List<String>> rpc = () -> ChainUrls.of(file, config);
        try (RoleLife life = new RoleLife();
                TowerService _ = TowerService.start(config, rpc);
                Daemon _ = Daemon.start(
                        "earnings",
                        Set.of(StateMeshException.class),
                        new NodeEarningsWatch(config, rpc, settings, InstantSource.system()))) {
            life.untilSignalled();
        }
    }
}
