// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.cli.Session;
import net.statemesh.cli.bill.WalletAudit;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.watch.Alert;
import net.statemesh.payments.watch.AlertDelivery;
import net.statemesh.payments.watch.SettlementWatch;
import net.statemesh.payments.watch.UsageAudit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code settlement watch}. */
final class Watch extends PotCommand {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A webhook's URL often contains a secret, and all users of a machine can see arguments. */
    private static final String WEBHOOK = "STATEMESH_WEBHOOK";

    @Mixin
    private final WalletOption owner = new WalletOption();

    @Option(
            names = "--folder",
            paramLabel = "DIR",
            description =
                    "Where to keep the leaves. Use one folder for each zone (default: below ~/.local/state/statemesh/watch).")
    private @Nullable Path folder;

    @Option(names = "--no-dispute", description = "Only alert about a false root, and risk no bond.")
    private boolean onlyAlerts;

    @Option(names = "--once", description = "Check once, and exit with 1 if there is an alert.")
    private boolean once;

    Watch(Session session) {
        super(session);
    }

    @Override
    public Integer call() throws InterruptedException {
        Optional<URI> webhook = Optional.ofNullable(
                        session.environment().variables().get(WEBHOOK))
                .filter(url -> !url.isEmpty())
                .map(url -> AlertDelivery.webhook(WEBHOOK, url));
        Optional<SigningKey> key = owner.keyIfGiven(session);
        Address wallet = owner.named().orElseGet(() -> key.orElseThrow().address());
        try (ZonePot pot = open()) {
            SettlementWatch watch = watchOf(pot, wallet, key);
            AlertDelivery delivery = new AlertDelivery(
                    wallet.toString(), once ? session.console()::progress : session.console()::result);
            session.console().progress("Watching the zone's settlement for " + wallet + ".");
            while (true) {
                List<Alert> alerts = watch.check(session.console()::progress);
                delivery.report(alerts, webhook);
                if (once) {
                    report(
                            Json.tree(Map.of("alerts", alerts)),
                            alerts.isEmpty() ? "Nothing is wrong." : "Alerts: " + alerts.size());
                    return alerts.isEmpty() ? 0 : 1;
                }
                Thread.sleep(INTERVAL);
            }
        }
    }

    private SettlementWatch watchOf(ZonePot pot, Address wallet, Optional<SigningKey> key) {
        Pot named = pot.payments().pot();
        Chain chain = pot.payments().chain();
        Supplier<BillingApi> billing = () -> PotOptions.billingOf(session);
        Optional<UsageAudit> usage =
                key.filter(signer -> signer.address().equals(wallet)).map(signer -> new WalletAudit(billing, signer));
        Path home = folder != null
                ? folder
                : session.environment()
                        .home()
                        .resolve(".local/state/statemesh/watch/" + named.chainId() + "-" + named.zone());
        SettlementWatch watch = new SettlementWatch(
                home,
                chain,
                new BilledZone(billing, chain),
                new SettlementWatch.Duties(wallet, key, !onlyAlerts, usage));
        watch.admit(named);
        return watch;
    }
}
