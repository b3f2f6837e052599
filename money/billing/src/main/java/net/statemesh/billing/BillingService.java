// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.api.BillingServer;
import net.statemesh.billing.api.MemberLinks;
import net.statemesh.billing.api.ProjectAccounts;
import net.statemesh.billing.api.Routes;
import net.statemesh.billing.escrow.Accounting;
import net.statemesh.billing.escrow.AccountingProgress;
import net.statemesh.billing.escrow.Escrow;
import net.statemesh.billing.escrow.LeavesFolder;
import net.statemesh.billing.funds.FundsController;
import net.statemesh.billing.funds.Webhooks;
import net.statemesh.billing.funds.ZoneView;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.LedgerLease;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.metering.collect.Collector;
import net.statemesh.postgres.Database;

/** Connects the parts of the billing process. */
public final class BillingService implements AutoCloseable, MeterBinder {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Set<Class<? extends Exception>> OUTAGES =
            Set.of(StateMeshException.class, KubernetesClientException.class);

    private final Parts parts = new Parts();
    private final Ledger ledger;
    private final Accounting accounting;
    private final boolean setsUpChain;

    /** Needs the database and the API server, but not the chain. */
    public BillingService(BillingConfig config, KubernetesClient client, InstantSource clock) throws IOException {
        this(config, client, clock, Optional.empty());
    }

    /** @param lease present if other processes can take over the ledger */
    public BillingService(
            BillingConfig config, KubernetesClient client, InstantSource clock, Optional<LedgerLease> lease)
            throws IOException {
        Escrow escrow = config.escrow();
        ZoneWallet wallet = new ZoneWallet(escrow.zoneKey().address().toString(), config.sponsorsProjects());
        Ledger opened = Ledger.open(
                parts.keep(new Database(config.database())),
                escrow.zone(),
                config.home().resolve(BillingConfig.DUMP),
                clock.instant());
        ledger = lease.map(opened::heldBy).orElse(opened);
        setsUpChain = escrow.configured().isEmpty() && ledger.position().followedBlock() == 0;
        ZoneView zone = parts.keep(new ZoneView(client, ledger));
        Collector collector = parts.keep(Collector.start(client, new StoredEvidence(ledger)));
        accounting = parts.keep(Accounting.start(
                ledger,
                wallet,
                escrow,
                new LeavesFolder(config.home().resolve("leaves")),
                new Accounting.Usage(collector::completeUntil, zone::prices, zone::projects),
                clock));
        Webhooks webhooks = new Webhooks(ledger, escrow.zone(), config.allowsPrivateWebhooks());
        FundsController funds = new FundsController(ledger, wallet, zone, webhooks);
        repeat("funds", () -> funds.reconcile(clock.instant(), accounting.seesDeposits()));
        repeat("period", zone::restorePeriod);
        repeat("links", new MemberLinks(client, ledger, zone, clock)::reconcile);
        repeat("webhooks", () -> webhooks.deliver(clock.instant()));
        parts.keep(new BillingServer(
                config.address(),
                config.tls(),
                new Routes(
                        client,
                        accounting,
                        new ProjectAccounts(escrow.zone(), ledger, wallet, zone, webhooks, clock))));
    }

    private void repeat(String name, Runnable step) {
        parts.keep(Daemon.start(name, OUTAGES, () -> {
            step.run();
            return INTERVAL;
        }));
    }

    /** Returns why the service is not ready. Only its first start on a development chain waits for the chain. */
    public Optional<String> missing() {
        return setsUpChain && accounting.settlement().isEmpty()
                ? Optional.of(accounting.problem().orElse("it is deploying the payment contracts"))
                : Optional.empty();
    }

    public AccountingProgress progress() {
        return accounting.progress();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder(
                        "statemesh.billing.closed.until.seconds",
                        () -> ledger.position().closedUntil())
                .description("The end of the last closed billing period")
                .register(registry);
        Gauge.builder("statemesh.billing.settling", () -> accounting.problem().isEmpty() ? 1 : 0)
                .description("1 while periods are closed and settled, otherwise 0")
                .register(registry);
    }

    @Override
    public void close() {
        parts.close();
    }
}
