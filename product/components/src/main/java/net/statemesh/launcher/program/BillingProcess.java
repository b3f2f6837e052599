// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.price.PriceListReader;
import net.statemesh.billing.BillingConfig;
import net.statemesh.billing.BillingObjects;
import net.statemesh.billing.BillingService;
import net.statemesh.billing.escrow.Escrow;
import net.statemesh.client.KeyFile;
import net.statemesh.daemon.StatusPages;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.launcher.billing.LedgerDatabase;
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
import net.statemesh.machine.Parts;
import net.statemesh.payments.contract.Pot;
import net.statemesh.postgres.Database;
import net.statemesh.postgres.DatabaseUrl;

/**
 * The configuration file of {@code run billing}, and the process itself.
 *
 * @param address the address at which clients reach the API
 * @param isLocal whether the zone is a local one, which has one-minute periods and may call private webhooks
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
    static final String NAME = "billing";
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
        BillingStartup.retry(() -> install(files));
        DatabaseUrl url = database.url();
        BillingStartup.retry(() -> Database.requireUsable(url));
        try (RoleLife life = new RoleLife();
                KubernetesClient client = RoleClient.of(apiServer, files.pki(), NAME);
                BillingService service = new BillingService(config(files, database), client, Clock.systemUTC());
                Parts _ = RolePages.serve(
                        RolePages.onLoopback(statusPort(database)),
                        Map.of(
                                "/readyz",
                                () -> StatusPages.Page.verdict(
                                        service.missing().isEmpty(),
                                        service.missing().orElse("ready"))),
                        service)) {
            life.untilSignalled();
        }
    }

    /** Each attempt reads the administrator's certificate again, because a machine renews an expired one while it boots. */
    private void install(ZoneFolder files) {
        try (KubernetesClient administrator = RoleClient.of(apiServer, files.pki(), ZoneIdentity.ADMIN.name())) {
            BillingObjects.install(
                    administrator,
                    "https://" + address + ":" + PORT,
                    isLocal ? Duration.ofMinutes(1) : Duration.ofHours(1));
            PriceListReader.announce(administrator);
        }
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
