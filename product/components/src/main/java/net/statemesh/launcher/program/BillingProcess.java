// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.price.PriceListReader;
import net.statemesh.billing.BillingConfig;
import net.statemesh.billing.BillingObjects;
import net.statemesh.billing.BillingService;
import net.statemesh.billing.escrow.AccountingProgress;
import net.statemesh.billing.escrow.Escrow;
import net.statemesh.billing.ledger.LedgerLease;
import net.statemesh.client.KeyFile;
import net.statemesh.daemon.StatusPages;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.billing.LedgerRecord;
import net.statemesh.launcher.control.ControlLedger;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.payments.contract.Pot;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.DatabaseUrl;

/**
 * The configuration file of {@code run billing}, and the process itself.
 *
 * @param address the address at which clients reach the API
 * @param isLocal whether the zone is a local one, which has one-minute periods by default and may call private webhooks
 * @param settingsDigest changes with the settings, so that the process is restarted
 */
record BillingProcess(
        String folder,
        String zone,
        String apiServer,
        String rpcUrl,
        String address,
        int databasePort,
        boolean isLocal,
        String settingsDigest) {
    static final String NAME = ControlLedger.BILLING;
    static final int PORT = 10_290;

    static void run(RoleOptions options) throws IOException, InterruptedException {
        JsonFile.read(options.file("--config"), BillingProcess.class)
                .orElseThrow()
                .serve();
    }

    static int statusPort(LedgerDatabase database) {
        return database.port() + 1;
    }

    private void serve() throws IOException, InterruptedException {
        ZoneFolder files = new ZoneFolder(Path.of(folder));
        LedgerDatabase database = new LedgerDatabase(files, databasePort);
        if (LedgerRecord.in(files).isReplicated()
                || (ControlMachine.isIn(files) && database.server().isEmpty())) {
            serveWhenElected(files, database);
            return;
        }
        install(files, administrator -> BillingObjects.install(administrator, url(address), period(files)));
        DatabaseUrl url = database.url();
        BillingStartup.retry(() -> Database.requireUsable(url));
        try (RoleLife life = new RoleLife();
                KubernetesClient client = RoleClient.of(apiServer, files.pki(), NAME);
                BillingService service = new BillingService(config(files, database), client, Clock.systemUTC());
                Parts _ = pages(database, service::missing, progress(service), service)) {
            life.untilSignalled();
        }
    }

    /** A deposed process exits, so that none of its threads survives. It is then restarted as a standby. */
    private void serveWhenElected(ZoneFolder files, LedgerDatabase database) throws IOException, InterruptedException {
        install(files, administrator -> BillingObjects.prepare(administrator, period(files)));
        BillingConfig config = config(files, database);
        try (RoleLife life = new RoleLife();
                KubernetesClient client = RoleClient.of(apiServer, files.pki(), NAME);
                BillingElection election = new BillingElection(config, files, address)) {
            Optional<LedgerLease> lease;
            try (Parts _ = pages(database, election::missing, Map.of(), election)) {
                lease = election.await(life);
            }
            if (lease.isPresent()) {
                try (BillingService service = new BillingService(config, client, Clock.systemUTC(), lease);
                        Parts _ = pages(database, service::missing, progress(service), service, election)) {
                    election.hold(life);
                }
            }
        }
    }

    static String url(String address) {
        return "https://" + address + ":" + PORT;
    }

    private Duration period(ZoneFolder files) {
        return BillingRecord.in(files)
                .map(BillingRecord::periodSeconds)
                .map(Duration::ofSeconds)
                .orElse(isLocal ? Duration.ofMinutes(1) : Duration.ofHours(1));
    }

    private static Map<String, Supplier<StatusPages.Page>> progress(BillingService service) {
        return Map.of(
                AccountingProgress.PATH,
                () -> new StatusPages.Page(200, "application/json", Json.text(service.progress())));
    }

    private static Parts pages(
            LedgerDatabase database,
            Supplier<Optional<String>> missing,
            Map<String, Supplier<StatusPages.Page>> more,
            MeterBinder... meters)
            throws IOException {
        Map<String, Supplier<StatusPages.Page>> pages = new HashMap<>(more);
        pages.put("/readyz", () -> {
            Optional<String> problem = missing.get();
            return StatusPages.Page.verdict(problem.isEmpty(), problem.orElse("ready"));
        });
        return RolePages.serve(RolePages.onLoopback(statusPort(database)), pages, meters);
    }

    /** Each attempt reads the administrator's certificate again, because a machine renews an expired one while it boots. */
    private void install(ZoneFolder files, Consumer<KubernetesClient> objects) {
        BillingStartup.retry(() -> {
            try (KubernetesClient administrator = RoleClient.of(apiServer, files.pki(), ZoneIdentity.ADMIN.name())) {
                objects.accept(administrator);
                PriceListReader.announce(administrator);
            }
        });
    }

    private BillingConfig config(ZoneFolder files, LedgerDatabase database) throws IOException {
        BillingRecord settings = BillingRecord.in(files).orElseThrow();
        Optional<Pot> pot =
                Optional.of(settings.pot()).filter(json -> !json.isEmpty()).map(Pot::parse);
        SigningKey settler = pot.isPresent()
                ? KeyFile.read(BillingRecord.settlerKey(files))
                : KeyFile.readOrMake(BillingRecord.settlerKey(files));
        Escrow escrow =
                new Escrow(rpcUrl, zone, pot, pot.isPresent() ? settler : KeyFile.read(files.accountKey()), settler);
        // A control machine behind NAT does not have its public address.
        InetSocketAddress listen =
                ControlMachine.isIn(files) ? new InetSocketAddress(PORT) : new InetSocketAddress(address, PORT);
        return new BillingConfig(
                database.url(),
                BillingRecord.home(files),
                escrow,
                settings.sponsorsProjects(),
                isLocal,
                listen,
                MutualTls.of(files, NAME));
    }
}
