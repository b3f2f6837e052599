// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.billing.BillingObjects;
import net.statemesh.cli.billing.BillingApi;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.client.KeyFile;
import net.statemesh.cluster.service.Service;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.launcher.billing.LedgerStore;
import net.statemesh.launcher.control.LedgerLab.Machine;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import net.statemesh.metering.zone.MeteringObjects;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.postgres.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the billing process with real Patroni, PostgreSQL, Kubernetes and contracts. It needs root, and a failure leaves the logs in its folder. */
@Tag("acceptance")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class BillingFailoverTest {
    private static final long HOUR = 3600;
    private static final long HOURLY_MICROS = 1000;
    private static final SigningKey SETTLER = KeyFile.generate();
    private static final SigningKey NODE = KeyFile.generate();
    private static final SigningKey OWNER = KeyFile.generate();
    private static final PriceList PRICES =
            new PriceList(Prices.DEFAULT.with(Prices.parse("cap", "cpu=0.001 memory=0")), 1000, (int) HOUR);

    private final long start = (Clock.systemUTC().instant().getEpochSecond() / HOUR - 24) * HOUR;
    private final MemoryChain chain = new MemoryChain(7, start);
    private final Parts parts = new Parts();
    private final List<Machine> machines = new ArrayList<>();
    private LedgerLab lab;
    private KubernetesClient api;
    private PaymentsContract pot;
    private long hours;

    @BeforeEach
    void startStoreAndChain(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws IOException {
        HttpServer rpc = chain.serve();
        parts.keep(() -> rpc.stop(0));
        Transactor owner = Transactor.shared(new Chain(chain), OWNER);
        pot = new PaymentsContract(owner.chain(), DevPayments.installCurrent(owner, LedgerLab.ZONE, SETTLER.address()));
        for (SigningKey wallet : List.of(SETTLER, NODE)) {
            owner.send(pot.token().contract().call("transfer", wallet.address(), 100_000_000L));
        }
        owner.send(new SignedCalls(pot, SETTLER).deposit(100_000_000, 1_000_000));
        lab = parts.keep(new LedgerLab(folder));
        api = lab.start(rpc.getAddress().getPort());
        BillingObjects.prepare(api, Duration.ofHours(1));
        api.resource(MeteringObjects.prices(PRICES)).update();
        api.resource("""
                apiVersion: statemesh.net/v1alpha1
                kind: Project
                metadata: {name: shop}
                spec: {owner: ada}
                """).create();
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void adoptedLedgerSurvivesEachFaultAndChargesEveryHourOnce() throws IOException {
        Machine first = found("");
        lab.eventually(() -> assertThat(first.sql("update ledger set closed_until = " + start))
                .isEqualTo("UPDATE 1"));
        useAnHour();
        assertSettled(first);
        assertThatThrownBy(() -> ControlLedger.requireCopyBesides(
                        api, first.control().record().self()))
                .hasMessageContaining("only machine");

        join(2);
        join(3);
        assertReplicated();
        ControlLedger.requireCopyBesides(api, first.control().record().self());
        assertPatroniIsConfined(first);

        Machine standby = holder("sync_standby");
        lose(standby, first);
        leaveAnInterruptedCopy(standby);
        recover(standby);
        lose(first, holder("sync_standby"));
        recover(first);
        partitionThePrimary();
        restoreOnAStandby();
    }

    @Test
    void administratorsDatabaseIsTakenOverWithChangedSettings() throws IOException {
        Machine server = lab.join(5);
        ControlMembers.update(api, _ -> List.of());
        PostgresServer database = new PostgresServer(server.control().home("postgres"), 15_430, "billing");
        database.initialize();
        String address = server.control().address();
        server.services()
                .start(List.of(
                        Service.of("postgres", "", database.command()),
                        LedgerLab.forward(address, 5432, "127.0.0.1:15430")));
        Machine first = found("postgresql://billing:" + database.url().password() + "@" + address + "/billing");
        lab.eventually(() -> assertThat(server.sql("update ledger set closed_until = " + start))
                .isEqualTo("UPDATE 1"));
        useAnHour();
        assertSettled(server);
        Machine second = join(2);
        lab.eventually(() -> assertThat(second.page("/readyz")).isEqualTo("ready"));
        assertThat(second.page("/metrics")).contains("statemesh_billing_active 0");

        first.services().powerOff();
        useAnHour();
        assertActive(second);
        assertSettled(server);

        BillingRecord before = BillingRecord.in(second.control().folder()).orElseThrow();
        BillingRecord changed = new BillingRecord(BillingRecord.FORMAT, before.database(), before.pot(), false, null);
        changed.save(second.control().folder());
        second.ledger().synchronize(api);
        maintain();
        assertThat(BillingRecord.in(first.control().folder())).contains(changed);
    }

    /** pg_basebackup writes the control file last. */
    private static void leaveAnInterruptedCopy(Machine machine) throws IOException {
        Path server = machine.control().home("postgres").resolve("server");
        Files.delete(Files.move(server.resolve("data"), server.resolve("copy")).resolve("global/pg_control"));
    }

    private void lose(Machine lost, Machine primary) throws IOException {
        useAnHour();
        lost.services().powerOff();
        useAnHour();
        assertActive(primary);
        assertSettled(primary);
    }

    private void recover(Machine lost) throws IOException {
        lost.services().powerOn(LedgerLab.BRIDGE);
        assertReplicated();
    }

    /** Its Patroni is frozen, so the old primary stays writable. It still reaches the chain, the API server and its clients. */
    private void partitionThePrimary() throws IOException {
        Machine deposed = holder("leader");
        Machine successor = holder("sync_standby");
        deposed.services().signal(ControlLedger.DATABASE, "STOP");
        String route = " blackhole " + deposed.control().meshAddress().replaceFirst("\\d+$", "0/28");
        deposed.services().run("ip route add" + route);
        useAnHour();
        try (BillingApi client = new BillingApi(
                deposed.url(),
                machines.stream().map(Machine::url).toList(),
                Kubeconfig.read(deposed.control().folder().kubeconfig()))) {
            assertThatThrownBy(() -> relayDeposit(client))
                    .isInstanceOfSatisfying(
                            StateMeshException.class,
                            e -> assertThat(e.code().kind()).isEqualTo(ErrorKind.PLATFORM));
            assertActive(successor);
            assertSettled(successor);
            assertThat(deposed.sql("select pg_is_in_recovery()")).isEqualTo("f");
            assertThat(pot.pool().orElseThrow().funds(NODE.address()).balanceMicros())
                    .isZero();

            lab.eventually(() -> assertThat(deposed.page("/metrics")).contains("statemesh_billing_active 0"));
            relayDeposit(client);
            assertThat(pot.pool().orElseThrow().funds(NODE.address()).balanceMicros())
                    .isEqualTo(50_000_000);
        }
        deposed.services().run("ip route delete" + route);
        deposed.services().signal(ControlLedger.DATABASE, "CONT");
        assertReplicated();
    }

    private void relayDeposit(BillingApi client) {
        String input = new SignedCalls(pot, NODE)
                .deposit(50_000_000, 1_000_000)
                .input()
                .toString();
        client.post("/payments/relay", Json.object().put("input", input));
    }

    /** Patroni's state names only the other machines, and demands a standby. */
    private void restoreOnAStandby() throws IOException {
        List<Machine> lost = List.of(holder("leader"), holder("sync_standby"));
        machines.forEach(machine -> machine.services().powerOff());
        machines.removeAll(lost);
        Machine last = machines.getFirst();
        ControlRecord record = last.control().record();
        ControlMembers.update(api, _ -> List.of(record.self()));
        new ControlLedger(
                        last.plane(),
                        new ControlMachine(last.control().folder(), record.withPhase(ControlRecord.Phase.RESTORING)))
                .synchronize(api);
        last.services().powerOn(LedgerLab.BRIDGE);
        useAnHour();
        assertActive(last);
        assertSettled(last);
    }

    private Machine found(String database) throws IOException {
        Machine first = lab.join(1);
        machines.add(first);
        ZoneFolder folder = first.control().folder();
        new BillingRecord(BillingRecord.FORMAT, database, pot.pot().toJson(), true, null).save(folder);
        KeyFile.create(BillingRecord.settlerKey(folder), SETTLER, Optional.empty());
        first.plane().issueCertificates(first.control());
        first.ledger().follow(api);
        return first;
    }

    private Machine join(int number) throws IOException {
        machines.add(lab.join(number));
        maintain();
        return machines.getLast();
    }

    private void maintain() throws IOException {
        for (Machine machine : machines.reversed()) {
            if (machine.ledger().isDue(api)) {
                machine.ledger().follow(api);
            }
            assertThat(machine.ledger().isDue(api)).isFalse();
        }
    }

    private Machine holder(String role) {
        String name = api.configMaps()
                .inNamespace(LedgerStore.NAMESPACE)
                .withName(LedgerStore.SYNC)
                .require()
                .getMetadata()
                .getAnnotations()
                .get(role);
        return machines.stream()
                .filter(machine -> machine.control().name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no " + role));
    }

    private void assertActive(Machine machine) {
        lab.eventually(() -> assertThat(BillingObjects.installedUrl(api)).contains(machine.url()));
    }

    private void assertReplicated() {
        lab.eventually(() -> {
            machines.forEach(machine -> assertThat(machine.page("/readyz")).isEqualTo("ready"));
            assertThat(holder("leader").page("/metrics")).contains("statemesh_billing_standbys 2");
            assertThat(holder("leader")
                            .sql("select application_name from pg_stat_replication where sync_state = 'sync'"))
                    .isEqualTo(holder("sync_standby").control().name());
        });
        machines.forEach(this::assertSettled);
    }

    private void assertPatroniIsConfined(Machine machine) {
        assertThat(machine.services().run(machine.control().home("postgres") + "/patronictl list"))
                .contains("Leader", "Sync Standby");
        try (KubernetesClient patroni = lab.client(machine, LedgerStore.IDENTITY.name())) {
            assertThatThrownBy(() ->
                            patroni.secrets().inNamespace(LedgerStore.NAMESPACE).list())
                    .hasMessageContaining("forbidden");
            assertThatThrownBy(() -> patroni.configMaps()
                            .inNamespace(PriceList.NAMESPACE)
                            .list())
                    .hasMessageContaining("forbidden");
        }
    }

    /** Compares a copy of the ledger and the chain with the usage, to the unit. */
    private void assertSettled(Machine copy) {
        long cost = hours * HOURLY_MICROS;
        lab.eventually(() -> {
            pot.pending().ifPresent(_ -> chain.advance(60));
            assertThat(copy.sql("select count(*), sum(paid), (select count(*) from evidence) from charge"))
                    .isEqualTo(hours + "|" + cost + "|" + 2 * hours);
            assertThat(pot.lastFinal().map(PostedRoot::periodEnd)).contains(start + hours * HOUR);
            assertThat(pot.pool().orElseThrow().poolMicros()).isEqualTo(cost);
            assertThat(copy.sql("select root from leaves"))
                    .contains(pot.lastFinal().orElseThrow().root().toString());
        });
    }

    /** Queues the records of one vCPU, as the master does. The collector deletes them once it has stored them. */
    private void useAnHour() throws IOException {
        long from = start + hours++ * HOUR;
        Allocation pod = new Allocation(
                "shop",
                "shop",
                "web",
                "web-0",
                "node-1",
                NODE.address().toString(),
                new Reservation(1000, 0, 0, 0),
                PRICES.cap());
        for (Evidence record : List.of(
                Evidence.of(Evidence.MASTER, hours, List.of(new Observation(pod, from, from + HOUR))),
                Evidence.signed(NODE, hours, List.of(new Claim("shop", from, from + HOUR, 0, 0, 0))))) {
            api.resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(PriceList.NAMESPACE)
                            .withGenerateName("evidence-")
                            .addToLabels("statemesh.net/evidence", "true")
                            .endMetadata()
                            .addToData("evidence", Json.tree(record).toString())
                            .build())
                    .create();
        }
        chain.advance(HOUR);
        ByteArrayOutputStream checkpoint = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(checkpoint)) {
            out.write(("{\"observedUntil\": " + (from + HOUR) + "}").getBytes(UTF_8));
        }
        api.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(PriceList.NAMESPACE)
                        .withName("checkpoint")
                        .endMetadata()
                        .addToBinaryData("v1.json.gz", Base64.getEncoder().encodeToString(checkpoint.toByteArray()))
                        .build())
                .serverSideApply();
    }
}
