// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import net.statemesh.client.KeyFile;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkFile;

/** The validator of a zone's own chain, on the control machine that created the zone. Nodes and masters reach its RPC through the mesh. */
record ControlChain(ControlMachine machine) implements ControlComponent {
    private static final ValidatorRecord VALIDATOR =
            new ValidatorRecord("validator-1", ControlMachine.CHAIN_PORT, 5050, 19_632);

    static List<ControlComponent> on(ControlMachine machine) {
        return machine.record().ownChain() ? List.of(new ControlChain(machine)) : List.of();
    }

    @Override
    public String name() {
        return "chain";
    }

    @Override
    public List<Port> ports() {
        return List.of(
                Port.tcp(VALIDATOR.rpcPort()), Port.tcp(VALIDATOR.gossipPort()), Port.tcp(VALIDATOR.statusPort()));
    }

    @Override
    public Service configure() throws IOException {
        ZoneFolder folder = machine.folder();
        Path home = Files.createDirectories(machine.home(name()).resolve(VALIDATOR.name()));
        Path key = home.resolve("validator.key");
        if (Files.notExists(folder.network())) {
            PrivateFile.write(
                    folder.network(),
                    NetworkFile.toJson(DevNetwork.of(
                                    machine.settings().name(),
                                    Clock.systemUTC().instant().getEpochSecond(),
                                    List.of(KeyFile.readOrMake(key).address()),
                                    List.of(KeyFile.readOrMake(folder.accountKey())
                                            .address()))
                            .startingAt(Protocol.LATEST)));
        }
        JsonFile.write(folder.chainJson(), ChainRecord.of(List.of(VALIDATOR)).withElections(true));
        Path config = home.resolve("validator.json");
        ChainRetention retention = ChainRetention.of(config);
        // The chain has a faucet, so anyone who reaches it can afford a stake. It therefore does not listen on the
        // public address.
        String rpc = "127.0.0.1:" + VALIDATOR.rpcPort() + "," + machine.meshAddress() + ":" + VALIDATOR.rpcPort();
        PrivateFile.write(
                config,
                new ValidatorConfig(
                                home,
                                folder.network(),
                                key,
                                machine.meshAddress() + ":" + VALIDATOR.gossipPort(),
                                machine.meshAddress(),
                                List.of(),
                                rpc,
                                ValidatorConfig.DEFAULT_METHODS,
                                "127.0.0.1:" + VALIDATOR.statusPort(),
                                retention.statesKept(),
                                retention.epochsKept(),
                                retention.snapshotEpochs(),
                                retention.blocksKept())
                        .toJson());
        return Host.product(name(), "StateMesh zone: validator", ValidatorProgram.NAME, "--config", config.toString())
                .withEnvironment("ROCKSDB_SHAREDLIB_DIR", home.toString())
                .reading(config)
                .confinedTo(home);
    }

    @Override
    public Optional<String> missing() {
        return ControlComponent.unlessListening("127.0.0.1", VALIDATOR.rpcPort());
    }
}
