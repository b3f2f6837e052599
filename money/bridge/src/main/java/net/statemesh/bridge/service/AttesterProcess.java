// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.bridge.BridgeErrors;
import net.statemesh.bridge.attest.Attester;
import net.statemesh.bridge.attest.FileTransferStore;
import net.statemesh.bridge.attest.TransferStore;
import net.statemesh.bridge.attest.Watcher;
import net.statemesh.bridge.relay.Delivery;
import net.statemesh.bridge.relay.HttpAttesters;
import net.statemesh.bridge.relay.Relayer;
import net.statemesh.bridge.route.Bridge;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Route;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.machine.ListenAddress;
import net.statemesh.machine.Parts;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;

/** Runs a loop for each role that the configuration has a key for. Relayers use only each chain's first source. */
public final class AttesterProcess implements AutoCloseable {
    static final Duration POLL = Duration.ofMillis(500);
    private static final Duration WATCH = Duration.ofSeconds(5);

    private final Parts parts = new Parts();
    private final Problems problems = new Problems(System::nanoTime);
    private final AttesterConfig config;
    private final Route route;
    private final List<Chain> home;
    private final List<Chain> foreign;
    private final BiFunction<Direction, List<Chain>, List<Chain>> attesterSources;

    private AttesterProcess(AttesterConfig config, BiFunction<Direction, List<Chain>, List<Chain>> attesterSources) {
        this.attesterSources = attesterSources;
        this.config = config;
        route = Json.read(Path.of(config.route()), Route.class);
        home = config.home().connect();
        foreign = config.foreign().connect();
    }

    /** Returns once it listens, even if no chain is reachable. */
    public static AttesterProcess start(AttesterConfig config) {
        return start(config, (_, own) -> own);
    }

    static AttesterProcess start(
            AttesterConfig config, BiFunction<Direction, List<Chain>, List<Chain>> attesterSources) {
        AttesterProcess process = new AttesterProcess(config, attesterSources);
        try {
            process.startRoles();
            return process;
        } catch (IOException e) {
            process.close();
            throw new StateMeshException(
                    BridgeErrors.STOPPED,
                    "The attester cannot listen at " + config.listen() + " or use the folder '" + config.folder()
                            + "'.",
                    List.of(e.toString()),
                    List.of(),
                    e);
        } catch (RuntimeException e) {
            process.close();
            throw e;
        }
    }

    private void startRoles() throws IOException {
        Optional<SigningKey> key = config.key(AttesterConfig.ATTESTER);
        Map<Direction, Attester> attesters = key.isPresent() ? attest(key.get()) : Map.of();
        Bridge bridge = new Bridge(route, home.getFirst(), foreign.getFirst());
        Optional<Transactor> sponsor =
                config.key(AttesterConfig.DEPOSIT_RELAYER).map(relayer -> relay(bridge, Direction.DEPOSIT, relayer));
        config.key(AttesterConfig.WITHDRAWAL_RELAYER)
                .ifPresent(relayer -> relay(bridge, Direction.WITHDRAWAL, relayer));
        config.key(AttesterConfig.GUARDIAN).ifPresent(this::watch);

        AttesterApi api =
                new AttesterApi(attesters, problems::current, bridge.minter().contract(), sponsor);
        parts.keep(SmallHttpServer.at(ListenAddress.parse(config.listen()).orElseThrow())
                .start(Map.of("/", api)));
    }

    private Map<Direction, Attester> attest(SigningKey key) throws IOException {
        if (route.policy().attesters().stream()
                .noneMatch(member -> member.address().equals(key.address()))) {
            throw PaymentErrors.error(
                    BridgeErrors.BAD_ROUTE,
                    "keys.attester is the key of " + key.address() + ", which the route does not list as an attester.");
        }
        return Map.of(
                Direction.DEPOSIT,
                attest(key, Direction.DEPOSIT, foreign, config.foreign().maxLogBlocks()),
                Direction.WITHDRAWAL,
                attest(key, Direction.WITHDRAWAL, home, config.home().maxLogBlocks()));
    }

    private Attester attest(SigningKey key, Direction direction, List<Chain> sources, int maxLogBlocks)
            throws IOException {
        TransferStore store =
                parts.keep(new FileTransferStore(Path.of(config.folder(), direction.word()), route.source(direction)));
        Attester attester =
                new Attester(route, direction, attesterSources.apply(direction, sources), store, key, maxLogBlocks);
        repeat(direction.word() + "-attester", POLL, attester::catchUp);
        return attester;
    }

    private Transactor relay(Bridge bridge, Direction direction, SigningKey key) {
        Transactor account = Transactor.exclusive(bridge.target(direction).chain(), key);
        Relayer relayer = new Relayer(new Delivery(bridge, parts.keep(new HttpAttesters(route))), direction, account);
        repeat(direction.word() + "-relayer", POLL, relayer::relayAll);
        return account;
    }

    /** Sources are paired by position and watched separately, so that a silent or lying node cannot hide a theft. */
    private void watch(SigningKey guardian) {
        for (int i = 0; i < Math.max(home.size(), foreign.size()); i++) {
            Watcher watcher = new Watcher(
                    new Bridge(route, home.get(i % home.size()), foreign.get(i % foreign.size())),
                    guardian,
                    config.home().maxLogBlocks(),
                    config.foreign().maxLogBlocks());
            repeat("watcher-" + (i + 1), WATCH, watcher::check);
        }
    }

    private void repeat(String name, Duration interval, Runnable step) {
        problems.report(name, Optional.of("The process is starting."));
        parts.keep(Daemon.start(name, Set.of(StateMeshException.class), () -> {
            try {
                step.run();
            } catch (RuntimeException e) {
                problems.report(name, Optional.of(AttesterApi.publicReason(e)));
                throw e;
            }
            problems.report(name, Optional.empty());
            return interval;
        }));
    }

    @Override
    public void close() {
        parts.close();
    }
}
