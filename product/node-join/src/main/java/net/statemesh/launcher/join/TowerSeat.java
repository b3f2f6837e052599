// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.output.Ages;
import net.statemesh.client.Amounts;
import net.statemesh.client.ChainState;
import net.statemesh.client.TowerRegistry;
import net.statemesh.client.ZoneElection;
import net.statemesh.contracts.Tower;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.launcher.preflight.Ports;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;

/** This machine's tower: its keys, its place on the chain, its service. */
final class TowerSeat {
    private static final String STEP = "tower";
    private static final int STATUS_PORT = 9650;
    /** A service that starts while the kubelet fetches its first images yields to that, and misses slots as short as these. */
    private static final int SHORT_SLOT_SECONDS = 30;

    private final TowerConfig config;
    private final TowerRegistry registry;
    private final Steps steps;

    TowerSeat(String zone, String node, List<String> rpc, Steps steps) {
        this.config = new TowerConfig(Places.TOWER, rpc, zone, node, null);
        this.registry = new TowerRegistry(rpc);
        this.steps = steps;
    }

    /** Fails unless the chain has towers, and would take this one from the key that is here, or from {@code brought}. Changes nothing. */
    void check(Optional<SigningKey> brought) {
        ChainState chain = registry.now();
        Optional<SigningKey> present = TowerKeys.operator();
        brought.or(() -> present)
                .flatMap(key -> standing(chain, key))
                .filter(tower -> !isOwn(tower))
                .ifPresent(tower -> {
                    throw taken(tower, "a key can have only one tower: use another key with --operator-key FILE");
                });
        if (brought.filter(TowerSeat::isNew).isPresent()) {
            present.flatMap(key -> standing(chain, key)).filter(this::isOwn).ifPresent(tower -> {
                throw taken(tower, "leave out --operator-key, or deregister that tower first: statemesh node leave");
            });
        }
        steps.done(
                "chain",
                chain.node().url() + " · epoch " + chain.epoch() + " · a tower begins with "
                        + Amounts.text(needed(chain)));
    }

    /** Makes the keys that are missing. */
    Operator keys(Optional<SigningKey> brought, HostTower unit) {
        TowerKeys.makeFolder();
        brought.filter(TowerSeat::isNew).ifPresent(key -> {
            unit.stop();
            TowerKeys.adopt(key).ifPresent(file -> steps.warn("keys", "the key that was here is kept as " + file));
        });
        Operator operator = new Operator(config);
        steps.done(
                "keys",
                "account " + operator.address() + " · keep a copy of " + Places.TOWER.resolve(Operator.OPERATOR_KEY));
        return operator;
    }

    void take(Operator operator, HostTower unit) throws IOException, InterruptedException {
        steps.await(
                "admission",
                () -> operator.missingAdmission(registry.now()),
                "ask the zone's administrator to admit the node on the chain");
        steps.await("money", () -> lackingMoney(operator), "or use an account that has the funds: --operator-key FILE");
        operator.checkRegistration(registry.now());
        TowerConfig service = serviceConfig();
        unit.runWith(service);
        steps.await(STEP, () -> lackingService(operator, service, unit), unit.logCommand());
        operator.register(registry.now());
        if (registry.now().towers().rules().slotSeconds() <= SHORT_SLOT_SECONDS) {
            steps.await(STEP, () -> lackingProof(operator, unit), unit.logCommand());
        }
        steps.done(
                STEP,
                "registered as " + config.node() + " in " + config.zone() + "; the service " + HostTower.NAME
                        + " builds it");
    }

    ZoneElection.Chance firstElection(Operator operator, HostTower unit) {
        unit.requireAlive();
        ChainState chain = registry.now();
        ZoneElection.Chance election = ZoneElection.of(chain.towers(), config.zone())
                .nextChance(operator.tower(chain).orElseThrow(), chain);
        steps.done(
                "election",
                "it can be elected when epoch " + election.epoch() + " ends, in "
                        + Ages.of(Duration.between(chain.time(), election.time())) + " ("
                        + election.time().truncatedTo(ChronoUnit.SECONDS) + ")");
        return election;
    }

    /** While the chain is away, the service runs on. */
    void giveUp(Runnable stopService) {
        ChainState chain = registry.now();
        stopService.run();
        new Operator(config).leave(chain);
        steps.done(STEP, "deregistered on the chain");
    }

    /** Removes all but the keys. */
    void forget(Runnable stopService) throws IOException {
        Files.deleteIfExists(Places.TOWER_CONFIG);
        stopService.run();
        TowerKeys.makeFolder();
        try (Stream<Path> files = Files.list(Places.TOWER)) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(each -> !each.toString().contains(".key"))
                    .toList()) {
                Files.delete(file);
            }
        }
    }

    /** With the address for figures that it had before, which somebody may be watching. */
    private TowerConfig serviceConfig() {
        String status = Files.exists(Places.TOWER_CONFIG)
                ? TowerConfig.read(Places.TOWER_CONFIG).statusListen()
                : "127.0.0.1:" + Ports.firstFree(STATUS_PORT).orElseThrow();
        return new TowerConfig(config.folder(), config.rpc(), config.zone(), config.node(), status);
    }

    private Optional<String> lackingMoney(Operator operator) {
        ChainState chain = registry.now();
        BigInteger balance = chain.balanceWei(operator.address());
        return operator.tower(chain).filter(Tower::stands).isPresent()
                        || balance.compareTo(Operator.neededWei(chain)) >= 0
                ? Optional.empty()
                : Optional.of("send " + Amounts.text(needed(chain).subtract(balance)) + " to " + operator.address()
                        + ", which has " + Amounts.text(balance));
    }

    /** Slots count from the registration. The service registers an account's first tower itself, but none after a deregistration. */
    private Optional<String> lackingService(Operator operator, TowerConfig service, HostTower unit) {
        unit.requireAlive();
        String status = service.statusListen();
        if (status != null && !Listening.at(status)) {
            return Optional.of("its service has not started yet");
        }
        return operator.tower(registry.now()).isEmpty()
                ? Optional.of("its service has not registered it yet")
                : Optional.empty();
    }

    private Optional<String> lackingProof(Operator operator, HostTower unit) {
        unit.requireAlive();
        return operator.tower(registry.now())
                .filter(tower -> tower.height() == 0)
                .map(_ -> "it has no proof yet");
    }

    /** Rounded up, so that it is still enough when gas has become a little dearer. */
    private static BigInteger needed(ChainState chain) {
        return new BigDecimal(Operator.neededWei(chain))
                .round(new MathContext(2, RoundingMode.UP))
                .toBigInteger();
    }

    private boolean isOwn(Tower tower) {
        return tower.zone().equals(config.zone())
                && tower.node().equals(config.node())
                && TowerKeys.nodeAddress().equals(Optional.of(tower.nodeKey().toString()));
    }

    static boolean isNew(SigningKey key) {
        return TowerKeys.operator()
                .filter(present -> present.address().equals(key.address()))
                .isEmpty();
    }

    private static Optional<Tower> standing(ChainState chain, SigningKey key) {
        return chain.towers().towerOf(key.address()).filter(Tower::stands);
    }

    private static StateMeshException taken(Tower tower, String next) {
        return new StateMeshException(
                JoinErrors.JOINED_OTHERWISE,
                "the account " + tower.operator() + " has the tower of " + tower.node() + " in " + tower.zone()
                        + "; nothing was changed.",
                List.of("its height is " + tower.height() + ", its node key " + tower.nodeKey()),
                List.of(next));
    }
}
