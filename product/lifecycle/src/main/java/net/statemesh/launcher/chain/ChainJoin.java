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
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.KeyFile;
import net.statemesh.evm.crypto.SigningKey;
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
import net.statemesh.validator.node.SigningLogFile;

/**
 * Makes this machine a node of a network. An empty value keeps the machine's setting.
 *
 * @param address the host at which other nodes reach this one
 */
public record ChainJoin(Path file, Optional<Signer> signer, Optional<String> address, Optional<String> rpcListen) {
    private static final Path NETWORK = Path.of("/etc/statemesh/network.json");
    private static final Path KEY = FOLDER.resolve("validator.key");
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
                || (signer.isPresent() && Files.notExists(KEY))) {
            // The node stops first, so that an interruption cannot leave it running beside files that it has not read.
            ValidatorService.stop();
            install(network, config);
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
                signer.isPresent() ? KEY : base.validatorKey(),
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
                base.nextValidatorKey());
    }

    private void check(SharedNetwork network, Optional<ValidatorConfig> present, ValidatorConfig config) {
        ValidatorService.requireInstalled();
        address.filter(host -> !DnsNames.isName(host) && !host.matches("\\p{XDigit}*(:\\p{XDigit}*){2,7}"))
                .ifPresent(host -> {
                    throw SharedNetwork.refused(
                            "--address is '" + host + "', but it must be an IP address or a lower-case DNS name.",
                            "leave out the scheme and the port");
                });
        if (signer.isPresent()
                && Files.exists(KEY)
                && !KeyFile.address(KEY).equals(signer.get().key().address())) {
            throw SharedNetwork.refused(
                    "This machine already signs as " + KeyFile.address(KEY)
                            + ", which is not the account of --signer-key.",
                    "leave out --signer-key; docs/chain/staking.md describes how to change a signer");
        }
        if (present.isPresent()) {
            Path key = present.get().validatorKey();
            if (!present.get().folder().equals(FOLDER) || (key != null && !key.equals(config.validatorKey()))) {
                throw SharedNetwork.refused(
                        ValidatorService.CONFIG + " keeps its store or its key outside " + FOLDER + ".",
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

    private void install(SharedNetwork network, ValidatorConfig config) throws IOException {
        // The unit's user must be able to enter these, whatever the caller's umask is.
        Command.run(List.of(
                "install",
                "--directory",
                "--mode=755",
                String.valueOf(FOLDER.getParent()),
                String.valueOf(NETWORK.getParent())));
        AtomicFile.makeFolder(FOLDER);
        if (signer.isPresent() && Files.notExists(KEY)) {
            Path record = SigningLogFile.beside(signer.get().file(), network.genesis());
            if (Files.exists(record)) {
                PrivateFile.write(SigningLogFile.beside(KEY, network.genesis()), Files.readAllBytes(record));
            }
            KeyFile.create(KEY, signer.get().key(), Optional.empty());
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
