// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.KeyFile;
import net.statemesh.daemon.Metrics;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.ElectionRules;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.gossip.NodeKey;

/** Validators of the zone's own chain; with a configuration of somebody's own, a node of any network. */
public final class ValidatorProgram implements Program {
    public static final String NAME = "validator";

    /** The folder and the port of a node that {@code chain join} has installed. */
    public static final Path FOLDER = Path.of("/var/lib/statemesh/validator");

    public static final int GOSSIP_PORT = 5050;

    /** Traces are for whoever has the machine: on loopback and on the link to its nodes nobody else asks. */
    private static final String METHODS = "all";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isNumbered() {
        return true;
    }

    private static List<ValidatorRecord> validators(Site site) {
        return site.chain().validators();
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return switch (place) {
            case Placement.LocalZone(Site site) ->
                validators(site).stream()
                        .map(validator -> new LocalValidator(site, validator).definition())
                        .toList();
            case Placement.OnControlMachine(ControlMachine machine) ->
                machine.record().ownChain()
                                || OwnChain.hasFullNodes(machine.settings())
                                || new OwnChain(machine.folder()).exists()
                        ? List.of(new ControlChain(machine).definition())
                        : List.of();
            case Placement.LocalNode _, Placement.EnrolledNode _ -> List.of();
        };
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        List<ValidatorRecord> validators = validators(site);
        return validators.isEmpty()
                ? Optional.empty()
                : Optional.of(new Progress(
                        "chain",
                        "RPC http://127.0.0.1:" + validators.getFirst().rpcPort() + " · chain id "
                                + DevNetwork.CHAIN_ID + " · " + validators.size() + " validator"
                                + (validators.size() == 1 ? "" : "s")));
    }

    /** Writes the genesis of a local zone's chain, if the zone has validators and the chain has not begun. */
    public static void foundIfAbsent(Site site, ElectionRules rules) {
        ZoneFolder folder = site.folder();
        if (validators(site).isEmpty() || Files.exists(folder.network())) {
            return;
        }
        NetworkDescription network = DevNetwork.of(
                site.zone().name(),
                Clock.systemUTC().instant().getEpochSecond(),
                validators(site).stream()
                        .map(each -> KeyFile.readOrMake(
                                        LocalValidator.key(folder.chain().resolve(each.name())))
                                .address())
                        .toList(),
                List.of(KeyFile.readOrMake(folder.accountKey()).address()),
                site.zone().nodes().stream()
                        .map(node -> TowerProgram.operator(site, node).address())
                        .toList());
        PrivateFile.write(folder.network(), NetworkFile.toJson(DevNetwork.forZone(network, DevNetwork.towers(rules))));
    }

    /** What keeps running validators from their work, in their own words. */
    public static List<String> troubles(Site site) {
        return validators(site).stream()
                .flatMap(validator -> trouble(validator).stream().map(trouble -> validator.name() + ": " + trouble))
                .toList();
    }

    private static Optional<String> trouble(ValidatorRecord validator) {
        return ReadyPage.complaint("127.0.0.1:" + validator.statusPort())
                .filter(text -> !text.equals(ValidatorProcess.CATCHING_UP));
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(ValidatorProgram::run));
    }

    private static void run(RoleOptions options) throws InterruptedException {
        try (RoleLife life = new RoleLife();
                ValidatorProcess process = ValidatorProcess.start(ValidatorConfig.read(options.file("--config")))) {
            life.untilSignalledOrFailed(process.failure());
        }
    }

    private record LocalValidator(Site site, ValidatorRecord validator) {
        private Path home() {
            return site.folder().chain().resolve(validator.name());
        }

        private Path config() {
            return home().resolve("validator.json");
        }

        private static Path key(Path home) {
            return home.resolve("validator.key");
        }

        private void writeFiles() throws IOException {
            ZoneFolder folder = site.folder();
            Files.createDirectories(home());
            List<ValidatorRecord> all = validators(site);
            foundIfAbsent(site, ElectionRules.TOLERANT);
            List<String> peers = all.size() == 1
                    ? List.of()
                    : all.stream()
                            .map(each -> NodeKey.in(folder.chain().resolve(each.name()))
                                            .id() + "@127.0.0.1:" + each.gossipPort())
                            .toList();
            ChainRetention retention = ChainRetention.of(config());
            PrivateFile.write(
                    config(),
                    new ValidatorConfig(
                                    home(),
                                    folder.network(),
                                    key(home()),
                                    "127.0.0.1:" + validator.gossipPort(),
                                    "127.0.0.1",
                                    peers,
                                    rpcListen(),
                                    METHODS,
                                    "127.0.0.1:" + validator.statusPort(),
                                    retention.statesKept(),
                                    retention.epochsKept(),
                                    retention.snapshotEpochs(),
                                    retention.blocksKept())
                            .toJson());
        }

        /** Towers reach it from their nodes, and region services from their namespaces. */
        private String rpcListen() {
            String port = ":" + validator.rpcPort();
            return "127.0.0.1" + port
                    + (site.chain().elections()
                                    || RegionRecord.in(site.folder()).isPresent()
                            ? "," + site.rootAddress() + port
                            : "");
        }

        /** The chain counts slots from its first block on, so it starts after the towers, which would otherwise miss some and be jailed. */
        ProcessDefinition definition() {
            return ProcessDefinition.ofConfig(validator.name(), "validator", NAME, config(), this::writeFiles)
                    .startingAfter(TowerProgram.statusAddresses(site))
                    .metricsAt("http://127.0.0.1:" + validator.statusPort() + Metrics.PATH)
                    .readyUnless(() -> missingAt(
                            "127.0.0.1:" + validator.rpcPort(),
                            NodeKey.in(home()).id()));
        }
    }

    /** Another zone's node may have taken the port, and would get this zone's payments. */
    public static Optional<String> missingAt(String rpc, String nodeId) {
        if (!Listening.at(rpc)) {
            return Optional.of("nothing listens at " + rpc);
        }
        try {
            String answering = new ChainClient("http://" + rpc)
                    .call("statemesh_status")
                    .path("node")
                    .asText();
            return answering.startsWith(nodeId) ? Optional.empty() : Optional.of("another node responds at " + rpc);
        } catch (StateMeshException e) {
            return Optional.of(e.sentence());
        }
    }
}
