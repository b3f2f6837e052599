// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chain;

import static net.statemesh.launcher.program.ValidatorProgram.FOLDER;
import static net.statemesh.launcher.program.ValidatorProgram.GOSSIP_PORT;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.person.StepReporter;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.program.ValidatorProgram;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.DnsNames;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorErrors;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.genesis.NetworkFile;
import net.statemesh.validator.gossip.NodeKey;

/**
 * Makes this machine a node of a network. An empty value keeps the machine's setting.
 *
 * @param address the host at which other nodes reach this one
 */
public record ChainJoin(Path file, Optional<Signer> signer, Optional<String> address, Optional<String> rpcListen) {
    private static final Path NETWORK = Path.of("/etc/statemesh/network.json");
    private static final SignerFolder SIGNER = SignerFolder.OF_MACHINE;
    private static final String RPC = "127.0.0.1:8545";
    private static final int STATUS_PORT = 5051;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** A validator's key, and the file from which it was read. */
    public record Signer(SigningKey key, Path file) {}

    /**
     * The result for {@code -o json}.
     *
     * @param peer empty for a node that only dials
     * @param signer empty for a full node
     */
    public record Joined(String network, long chainId, String genesis, String rpc, String peer, String signer) {}

    public Joined run(StepReporter steps) throws IOException, InterruptedException {
        steps.doing("network", "checking " + file);
        SharedNetwork network = SharedNetwork.read(file);
        Optional<ValidatorConfig> present =
                Optional.of(ValidatorService.CONFIG).filter(Files::exists).map(ValidatorConfig::read);
        ValidatorConfig config = config(network.access(), present);
        check(network, present, config);
        if (present.isPresent() || isFounder(network)) {
            network.unreachable()
                    .ifPresent(problems -> steps.doing("network", "no peer responds yet: " + problems.getFirst()));
        } else {
            network.requireReachable();
        }
        if (!present.equals(Optional.of(config))
                || !NetworkFile.read(NETWORK).equals(network.description())
                || (signer.isPresent() && key(present).filter(Files::notExists).isPresent())) {
            // The node stops first, so that an interruption cannot leave it running beside files that it has not read.
            ValidatorService.stop();
            install(network, present, config);
        }
        String id = NodeKey.in(FOLDER).id();
        ValidatorService.start();
        String rpc = firstRpc(config);
        Optional<String> missing = steps.await("node", START_TIMEOUT, () -> ValidatorProgram.missingAt(rpc, id));
        if (missing.isPresent()) {
            throw new StateMeshException(
                    ValidatorErrors.CANNOT_JOIN,
                    "The chain node does not start: " + missing.get() + ".",
                    ValidatorService.log(),
                    List.of("run the same command again to resume"));
        }
        JsonNode status = new ChainClient("http://" + rpc).call("statemesh_status");
        return new Joined(
                network.description().name(),
                network.description().chainId(),
                network.genesis().toString(),
                "http://" + rpc,
                config.advertisedHost() == null ? "" : status.path("node").asText(),
                config.validatorKey() == null
                        ? ""
                        : KeyFile.address(config.validatorKey()).toString());
    }

    /** Fields that an operator has added to the configuration by hand stay, and so do peers that the file does not list. */
    ValidatorConfig config(NetworkAccess access, Optional<ValidatorConfig> present) {
        ValidatorConfig base = present.orElse(new ValidatorConfig(
                FOLDER, NETWORK, null, null, null, List.of(), RPC, null, "127.0.0.1:" + STATUS_PORT, 0, 0, 0));

        return new ValidatorConfig(
                FOLDER,
                NETWORK,
                key(present).map(SIGNER::placeOf).orElse(null),
                base.gossipListen(),
                address.orElse(base.advertisedHost()),
                NetworkAccess.merged(base.peers(), access.peers()),
                rpcListen.orElse(base.rpcListen()),
                base.rpcMethods(),
                base.statusListen(),
                base.statesKept(),
                base.epochsKept(),
                base.snapshotEpochs(),
                base.blocksKept(),
                nextKey(present).map(SIGNER::placeOf).orElse(null));
    }

    /** Returns where the node's key may be before this command moves it. */
    private Optional<Path> key(Optional<ValidatorConfig> present) {
        return present.map(ValidatorConfig::validatorKey).or(() -> signer.map(_ -> SIGNER.formerKey()));
    }

    private static Optional<Path> nextKey(Optional<ValidatorConfig> present) {
        return present.map(ValidatorConfig::nextValidatorKey);
    }

    private List<Path> keys(Optional<ValidatorConfig> present) {
        return Stream.concat(key(present).stream(), nextKey(present).stream()).toList();
    }

    private void check(SharedNetwork network, Optional<ValidatorConfig> present, ValidatorConfig config) {
        ValidatorService.requireInstalled();
        address.filter(host -> !DnsNames.isName(host) && !host.matches("\\p{XDigit}*(:\\p{XDigit}*){2,7}"))
                .ifPresent(host -> {
                    throw SharedNetwork.refused(
                            "--address is '" + host + "', but it must be an IP address or a lower-case DNS name.",
                            "leave out the scheme and the port");
                });
        Optional<Address> installed = key(present).flatMap(SIGNER::addressOf);
        if (signer.isPresent()
                && installed.isPresent()
                && !installed.get().equals(signer.get().key().address())) {
            throw SharedNetwork.refused(
                    "This machine already signs as " + installed.get() + ", which is not the account of --signer-key.",
                    "leave out --signer-key; docs/chain/staking.md describes how to change a signer");
        }
        keys(present).forEach(SIGNER::requireMovable);
        if (present.isPresent()) {
            if (!present.get().folder().equals(FOLDER)) {
                throw SharedNetwork.refused(
                        ValidatorService.CONFIG + " keeps its store outside " + FOLDER + ".",
                        "edit that file yourself");
            }
            network.requireSameAs(present.get().network());
            return;
        }
        for (int port : List.of(
                GOSSIP_PORT,
                STATUS_PORT,
                URI.create("http://" + firstRpc(config)).getPort())) {
            if (!Port.tcp(port).isFree()) {
                throw SharedNetwork.refused(
                        "The chain node needs TCP port " + port + ", which another process uses.",
                        "find the process with 'ss -tulpn'; a control machine already runs a chain node");
            }
        }
    }

    /** The first founders start before there is a peer to connect to. */
    private boolean isFounder(SharedNetwork network) {
        return signer.filter(own -> network.description().founders().stream()
                        .anyMatch(founder -> founder.signer().equals(own.key().address())))
                .isPresent();
    }

    private void install(SharedNetwork network, Optional<ValidatorConfig> present, ValidatorConfig config)
            throws IOException {
        // The unit's user must be able to enter these, whatever the caller's umask is.
        Command.run(List.of(
                "install",
                "--directory",
                "--mode=755",
                String.valueOf(FOLDER.getParent()),
                String.valueOf(NETWORK.getParent())));
        AtomicFile.makeFolder(FOLDER);
        for (Path key : keys(present)) {
            SIGNER.adopt(key, network.genesis());
        }
        if (signer.isPresent()) {
            SIGNER.install(signer.get(), Objects.requireNonNull(config.validatorKey()), network.genesis());
        }
        network.writeTo(NETWORK);
        PrivateFile.publish(ValidatorService.CONFIG, config.toJson() + "\n");
    }

    private static String firstRpc(ValidatorConfig config) {
        return Objects.requireNonNullElse(config.rpcListen(), RPC)
                .split(",", -1)[0]
                .strip()
                .replaceFirst("^0\\.0\\.0\\.0:", "127.0.0.1:");
    }
}
