// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.route.Deployment;
import net.statemesh.bridge.route.Route;
import net.statemesh.bridge.service.DevBridge;
import net.statemesh.bridge.service.DevCommittee;
import net.statemesh.client.KeyFile;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Retry;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.machine.Parts;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.Token;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkDescription;
import net.statemesh.validator.genesis.NetworkFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a second development chain with a test token, and bridges it to the zone's stablecoin. */
record DevBridgeProcess(String zoneFolder, String accountKey, String homeUrl, DevBridge bridge) {
    static final long CHAIN_ID = DevNetwork.CHAIN_ID + 1;
    private static final Logger LOG = LoggerFactory.getLogger(DevBridgeProcess.class);
    private static final long SUPPLY_MICROS = 1_000_000L * 1_000_000;
    private static final int MAX_ATTEMPTS = 10;

    void run() throws IOException, InterruptedException {
        Path route = DevBridge.routeFile(Path.of(zoneFolder));
        SigningKey account = KeyFile.read(Path.of(accountKey));
        DevCommittee committee = new DevCommittee(route.resolveSibling("committee"), bridge.attesterPorts());
        try (RoleLife life = new RoleLife();
                ValidatorProcess chain = startChain(route.resolveSibling("chain"), account.address())) {
            // Billing deploys with the same account at the same time, so a transaction can lose its nonce.
            new Retry(MAX_ATTEMPTS, Daemon.BACKOFF::after, DevBridgeProcess::isRetried).run(() -> {
                if (Files.notExists(route)) {
                    Json.write(route, deploy(account, committee));
                }
            });
            try (Parts _ = committee.start(route, homeUrl, bridge.rpcUrl())) {
                life.untilSignalledOrFailed(chain.failure());
            }
        }
    }

    private static boolean isRetried(Exception failure) {
        if (failure instanceof StateMeshException e) {
            LOG.info("The deployment will be retried. {}", e.sentence());
        }
        return failure instanceof StateMeshException;
    }

    private Route deploy(SigningKey account, DevCommittee committee) {
        Transactor home = Transactor.shared(Chain.at(homeUrl), account);
        Transactor foreign = Transactor.shared(Chain.at(bridge.rpcUrl()), account);
        Address token =
                foreign.deploy(Token.creation("Test Dollar", "testUSD", account.address(), SUPPLY_MICROS), Word.ZERO);
        committee.fund(foreign);
        committee.fund(home);
        return new Deployment(home, foreign, token, committee.policy(), LOG::info)
                .forPayments(DevPayments.deployCurrent(home));
    }

    private ValidatorProcess startChain(Path folder, Address account) throws IOException {
        Path key = folder.resolve("validator.key");
        Path network = folder.resolve("network.json");
        if (Files.notExists(network)) {
            NetworkDescription usual = DevNetwork.of(
                    "foreign",
                    Instant.now().getEpochSecond(),
                    List.of(KeyFile.readOrMake(key).address()),
                    List.of(account));
            PrivateFile.write(
                    network,
                    NetworkFile.toJson(new NetworkDescription(
                                    usual.name(),
                                    CHAIN_ID,
                                    usual.startSeconds(),
                                    usual.rules(),
                                    usual.staking(),
                                    usual.founders(),
                                    usual.balances(),
                                    usual.faucet(),
                                    null)
                            .startingAt(Protocol.LATEST)));
        }
        ChainRetention kept = ChainRetention.NEW_ZONE;
        return ValidatorProcess.start(new ValidatorConfig(
                folder,
                network,
                key,
                "127.0.0.1:0",
                null,
                List.of(),
                "127.0.0.1:" + bridge.rpcPort(),
                "all",
                null,
                kept.statesKept(),
                kept.epochsKept(),
                kept.snapshotEpochs(),
                kept.blocksKept()));
    }
}
