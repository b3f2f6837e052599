// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.HealthProbe;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.genesis.ElectionRules;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.gossip.NodeKey;
import net.statemesh.validator.gossip.PeerAddress;

/** The validator of a zone's own chain, a follower that can replace it, or a full node of a shared network. Nodes and masters reach its RPC through the mesh. */
record ControlChain(ControlMachine machine) {
    private static final ValidatorRecord VALIDATOR =
            new ValidatorRecord(OwnChain.NODE, ControlMachine.CHAIN_PORT, 5050, 19_632);

    private static final String NAME = "chain";

    ProcessDefinition definition() {
        return ProcessDefinition.ofConfig(
                        NAME,
                        "StateMesh zone: chain node",
                        ValidatorProgram.NAME,
                        new OwnChain(machine.folder()).config(),
                        this::writeFiles)
                // Native libraries are unpacked there, and /tmp may forbid execution.
                .asService(service -> service.withEnvironment("JDK_JAVA_OPTIONS", "\"-Djava.io.tmpdir=" + home() + "\"")
                        .confinedTo(home()))
                .alsoReading(machine.folder().network())
                .ports(
                        Port.tcp(VALIDATOR.rpcPort()),
                        Port.tcp(VALIDATOR.gossipPort()),
                        Port.tcp(VALIDATOR.statusPort()))
                .readyUnless(this::missing);
    }

    private boolean isFullNode() {
        return OwnChain.hasFullNodes(machine.settings());
    }

    private Path home() {
        return machine.home(NAME).resolve(VALIDATOR.name());
    }

    private void writeFiles() throws IOException {
        ZoneFolder folder = machine.folder();
        Path home = Files.createDirectories(home());
        OwnChain chain = new OwnChain(folder);
        Path key = chain.validatorKey();
        installGossipKey(home);
        if (!isFullNode()) {
            chain.foundIfAbsent(
                    machine.settings().name(),
                    ElectionRules.STRICT,
                    Clock.systemUTC().instant());
        }
        JsonFile.write(folder.chainJson(), ChainRecord.of(List.of(VALIDATOR)).withElections(true));
        Path config = chain.config();
        ChainRetention retention =
                isFullNode() && Files.notExists(config) ? ChainRetention.FULL_NODE : ChainRetention.of(config);
        // The chain has a faucet, so anyone who reaches it can afford a stake. It therefore does not listen on the
        // public address.
        String rpc = "127.0.0.1:" + VALIDATOR.rpcPort() + "," + machine.meshAddress() + ":" + VALIDATOR.rpcPort();
        PrivateFile.write(
                config,
                new ValidatorConfig(
                                home,
                                folder.network(),
                                machine.record().ownChain() ? key : null,
                                machine.meshAddress() + ":" + VALIDATOR.gossipPort(),
                                isFullNode() ? null : machine.meshAddress(),
                                Stream.concat(
                                                NetworkFile.readAccess(folder.network()).peers().stream(),
                                                machine.record().peers().stream()
                                                        .map(this::peerAddress))
                                        .toList(),
                                rpc,
                                ValidatorConfig.DEFAULT_METHODS,
                                "127.0.0.1:" + VALIDATOR.statusPort(),
                                retention.statesKept(),
                                retention.epochsKept(),
                                retention.snapshotEpochs(),
                                retention.blocksKept())
                        .toJson());
    }

    /** The keys of all possible machines are shared, so that each machine knows the IDs of its peers without asking them. */
    private void installGossipKey(Path home) throws IOException {
        for (int number = 1; number <= ControlMember.MAX_MACHINES; number++) {
            NodeKey _ = NodeKey.in(Files.createDirectories(gossipKey(number)));
        }
        for (String file : List.of("node.crt", "node.key")) {
            PrivateFile.write(
                    home.resolve(file),
                    Files.readAllBytes(gossipKey(machine.number()).resolve(file)));
        }
    }

    private Path gossipKey(int number) {
        return machine.sharedSecrets().resolve("chain-gossip-" + number);
    }

    private String peerAddress(ControlMember peer) {
        return new PeerAddress(NodeKey.in(gossipKey(peer.number())).id(), peer.meshAddress(), VALIDATOR.gossipPort())
                .toString();
    }

    private Optional<String> missing() {
        return machine.record().ownChain()
                ? ControlComponent.unlessListening("127.0.0.1", VALIDATOR.rpcPort())
                : HealthProbe.problem(machine.folder(), "http://127.0.0.1:" + VALIDATOR.statusPort() + "/readyz")
                        .map(problem -> "it has not caught up with the chain: " + problem);
    }
}
