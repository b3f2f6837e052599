// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.chain.OperatorMachine;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.wallet.BilledZone;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.TowerRegistry;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.watch.Alert;
import net.statemesh.payments.watch.AlertDelivery;
import net.statemesh.payments.watch.CreditCheck;
import net.statemesh.payments.watch.SettlementWatch;
import net.statemesh.tower.Operator;
import net.statemesh.tower.TowerConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Claims the earnings of a node's owner, and alerts the operator if the zone does not credit the node's work. It runs beside the tower. */
final class NodeEarningsWatch implements Daemon.Turn {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Logger LOG = LoggerFactory.getLogger(NodeEarningsWatch.class);

    private final TowerConfig config;
    private final Supplier<List<String>> rpc;
    private final Path settings;
    private final InstantSource clock;
    private final AlertDelivery delivery;
    private final CreditCheck credit = new CreditCheck();
    private boolean hasStarted;
    private @Nullable ChainClient node;
    private @Nullable Watched watched;

    private record Watched(Address owner, SettlementWatch watch) {}

    /** @param settings the folder with the tower's configuration, the node's credentials and the operator's choices */
    NodeEarningsWatch(TowerConfig config, Supplier<List<String>> rpc, Path settings, InstantSource clock) {
        this.rpc = rpc;
        this.config = config;
        this.settings = settings;
        this.clock = clock;
        delivery = new AlertDelivery(config.node(), text -> LOG.warn("event=earnings-alert {}", text));
    }

    @Override
    public Duration take() {
        // The first check waits, so that it does not slow down the node's start.
        if (hasStarted && kubeconfig().isPresent() && (Files.isDirectory(folder()) || isBilled())) {
            check();
        }
        hasStarted = true;
        return INTERVAL;
    }

    private void check() {
        SettlementWatch watch = watch();
        List<Alert> alerts = new ArrayList<>(watch.check(LOG::info));
        Optional<Alert> unpaid =
                credit.sample(clock.instant(), hourlyMicros(alerts, watch.creditedMicros()), watch.creditedMicros());
        unpaid.ifPresent(alerts::add);
        EarningsChoices choices = EarningsChoices.DEFAULT;
        try {
            choices = EarningsChoices.in(settings);
        } finally {
            delivery.report(alerts, choices.webhook());
        }
        if (choices.drainIfUnpaid()
                && (unpaid.isPresent()
                        || alerts.stream().anyMatch(alert -> alert.reason() == Alert.Reason.EARNINGS_OVERDUE))) {
            try (ApiClient api = api()) {
                if (new NodeWork(api, config.node()).drain()) {
                    LOG.warn("event=drain-started The zone does not pay for the work of this node.");
                }
            }
        }
    }

    private SettlementWatch watch() {
        ChainState state = new TowerRegistry(rpc.get()).now();
        node = state.node();
        SigningKey operator = KeyFile.read(config.folder().resolve(Operator.OPERATOR_KEY));
        Address owner = OperatorMachine.owner(state, operator.address())
                .orElse(watched == null ? operator.address() : watched.owner());
        if (watched == null || !watched.owner().equals(owner)) {
            Chain chain =
                    new Chain((method, params) -> Objects.requireNonNull(node).exchange(method, params));
            watched = new Watched(
                    owner,
                    new SettlementWatch(
                            folder(),
                            chain,
                            new BilledZone(this::billing, chain),
                            new SettlementWatch.Duties(owner, Optional.of(operator), false, Optional.empty())));
        }
        return watched.watch();
    }

    /** Claims must go on while the zone's API is unavailable, so the work then counts as none. */
    private long hourlyMicros(List<Alert> alerts, long creditedMicros) {
        try (ApiClient api = api()) {
            NodeWork work = new NodeWork(api, config.node());
            work.excuse(credit, creditedMicros);
            return work.leastHourlyMicros();
        } catch (StateMeshException e) {
            alerts.add(new Alert(Alert.Reason.UNREACHABLE, "The node cannot read its own pods. " + e.sentence()));
            return 0;
        }
    }

    private boolean isBilled() {
        try (ApiClient api = api()) {
            Optional<BillingApi> billing = BillingApi.find(api);
            billing.ifPresent(BillingApi::close);
            return billing.isPresent();
        }
    }

    private BillingApi billing() {
        try (ApiClient api = api()) {
            return BillingApi.require(api);
        }
    }

    private ApiClient api() {
        return new ApiClient(Kubeconfig.read(kubeconfig().orElse(settings.resolve("kubeconfig"))));
    }

    /** An enrolled node has the first of these files, and a node of a local zone the second. */
    private Optional<Path> kubeconfig() {
        return Stream.of("node/kubeconfig", "kubeconfig")
                .map(settings::resolve)
                .filter(Files::exists)
                .findFirst();
    }

    private Path folder() {
        return config.folder().resolve("settlement").resolve(config.zone());
    }
}
