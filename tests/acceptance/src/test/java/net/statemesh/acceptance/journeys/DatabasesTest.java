// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static net.statemesh.acceptance.journeys.Journey.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Companion;
import net.statemesh.acceptance.EmbeddedZone;
import net.statemesh.acceptance.InternetBucket;
import net.statemesh.acceptance.Replicas;
import net.statemesh.acceptance.Shell;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The guarantees of PostgreSQL databases on upstream Kubernetes. Each method can run alone, and one zone runs at a time.
 * In a zone that is provided, all use that zone, and another project stands for the other zone.
 */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DatabasesTest {
    private static final int NODE_LOSSES = Integer.getInteger("statemesh.databases.losses", 20);
    private static final boolean IS_BORROWED =
            System.getProperty("statemesh.zone") != null || System.getProperty("statemesh.shared.home") != null;
    private static final String ORDERS = "select string_agg(id::text, ',' order by id) from orders";

    /** Every write opens a new connection, and so needs a valid password. */
    private static final String WRITER = """
            while :; do
              psql "$DATABASE_URL" -qAtc "insert into orders values (0) returning 'written'" 2>&1
              sleep 0.2
            done
            """;

    private final List<Actor> owners = new ArrayList<>();
    private Setup setup;
    private boolean hasBilling;
    private InternetBucket bucket;

    @TempDir
    private static Path folder;

    @AfterEach
    void deleteWorkloads() {
        try {
            for (Actor owner : owners) {
                owner.kubectl("delete", "application", "writer", "--ignore-not-found")
                        .succeeded();
                owner.ok("databases", "list", "-o", "name")
                        .lines()
                        .forEach(name -> new OwnedDatabase(owner, name).run("delete", "--backups", "--yes"));
            }
        } finally {
            owners.clear();
        }
    }

    @AfterAll
    void stop() {
        try (InternetBucket _ = bucket) {
            removeZone();
        }
    }

    @Test
    @Order(1)
    void billListsTheServerAndItsVolume() {
        useZone(true);
        Actor owner = customer("bill");
        assertThat(owner.statemesh("databases", "create", "shop", "--size=1Gi", "--no-backups", Shell.LONG_TIMEOUT)
                        .all())
                .startsWith("exit 0")
                .contains("Cost: at most $");

        eventually(() -> assertThat(owner.ok("bill", "--from=2020-01-01", "-o", "csv")
                        .lines()
                        .map(line -> line.split(",", -1))
                        .filter(row -> row[1].contains("db-shop") && Double.parseDouble(row[5]) > 0)
                        .map(row -> row[3]))
                .contains("cpu", "memory", "storage"));
    }

    @Test
    @Order(2)
    void restoresAPointInTimeAndVerifiesOnASchedule() {
        Actor owner = customer("restore");
        OwnedDatabase shop = createShop(owner, owner.shell(), "--verify-every=1m");
        shop.awaitFirstBackup();
        String time = shop.sql(
                "insert into orders values (2); select now(); select pg_sleep(0.01); insert into orders values (3); drop table orders");

        OwnedDatabase earlier =
                new OwnedDatabase(owner, "earlier").run("restore", "--from=shop", "--time", time, "--no-backups");
        assertThat(earlier.sql(ORDERS)).isEqualTo("1,2");
        assertThat(shop.sql("select to_regclass('orders') is null")).isEqualTo("t");
        earlier.run("delete", "--yes");

        assertThat(owner.statemesh(
                                "databases",
                                "restore",
                                "ancient",
                                "--from=shop",
                                "--time=2020-01-01T00:00:00Z",
                                Shell.LONG_TIMEOUT)
                        .err())
                .contains("'ancient' was not created");
        shop.awaitCondition("BackupVerified", "True");
        Instant verified = verifiedAt(shop);
        eventually(() -> assertThat(verifiedAt(shop)).isAfter(verified));

        shop.sql("create table orders as select 4 as id");
        shop.run("backups", "--now").run("delete", "--yes");
        assertThat(shop.run("restore", "--from=shop", "--size=1Gi", "--no-backups")
                        .sql(ORDERS))
                .isEqualTo("4");
        owner.ok(
                "databases",
                "delete",
                owner.ok("databases", "backups", "-o", "name").strip(),
                "--backups",
                "--yes");
        eventually(
                () -> assertThat(owner.kubectl("get", "buckets", "-o", "name").succeeded())
                        .isEmpty());
    }

    private static Instant verifiedAt(OwnedDatabase database) {
        return Instant.parse(database.status().at("/backups/verifiedAt").asText());
    }

    @Test
    @Order(3)
    void rotationFailsNoWriteAndRevokesTheOldPassword() throws IOException {
        Actor owner = customer("rotate");
        OwnedDatabase shop = createShop(owner, owner.shell(), "--no-backups");
        shop.deployClient("writer", WRITER);

        // The second rotation returns to the first login role.
        for (int round = 0; round < 2; round++) {
            String oldUrl = owner.ok("databases", "connect", "shop", "--url").strip();
            String oldPod = writerPod(owner);
            Path log = owner.home().resolve(oldPod + ".log");
            try (Companion _ = Companion.process(
                    log, "kubectl", "--kubeconfig=" + owner.kubeconfig(), "logs", "--follow", oldPod)) {
                eventually(() -> assertThat(log).content().contains("written"));
                shop.run("rotate");
                eventually(() -> assertThat(
                                owner.kubectl("get", "pods", "-o", "name").succeeded())
                        .doesNotContain(oldPod));
            }
            assertThat(contentOf(log.toFile())).doesNotContain("psql:", "ERROR", "FATAL");
            eventually(() -> assertThat(
                            owner.kubectl("logs", writerPod(owner)).succeeded().lines())
                    .containsOnly("written"));
            assertThat(Journey.exec(owner, "writer", "psql '" + oldUrl + "' -c 'select 1'")
                            .err())
                    .containsAnyOf("password authentication failed", "not permitted to log in");
        }
    }

    private static String writerPod(Actor owner) {
        return Journey.awaitReplicas(owner, "writer", 1)
                .getFirst()
                .at("/metadata/name")
                .asText();
    }

    @Test
    @Order(4)
    void resizeUpgradeAndARestoredDeletionKeepTheData() {
        Actor owner = customer("resize");
        OwnedDatabase shop = createShop(owner, owner.shell(), "--no-backups");
        String buffers = "select pg_size_bytes(current_setting('shared_buffers'))";
        long before = Long.parseLong(shop.sql(buffers));

        shop.run("resize", "--size=2Gi", "--memory=512Mi");
        assertThat(Long.parseLong(shop.sql(buffers))).isGreaterThan(before);
        assertThat(shop.status().path("volumeBytes").asLong()).isEqualTo(2L << 30);
        assertThat(shop.run("upgrade").sql(ORDERS)).isEqualTo("1");

        owner.kubectl("delete", "database", "shop").succeeded();
        owner.ok("deleted", "restore", "database/shop", Shell.LONG_TIMEOUT);
        shop.awaitCondition("Ready", "True");
        assertThat(shop.sql(ORDERS)).isEqualTo("1");
    }

    @Test
    @Order(5)
    void unreachableBucketWarnsAndNeverStopsTheDatabase() {
        Actor owner = customer("outage");
        OwnedDatabase shop = createShop(owner, withKeys(owner), "--backup-to", bucket.secureUrl("/outage"));
        shop.awaitFirstBackup();
        String started = shop.sql("select pg_postmaster_start_time()");

        bucket.setReachable(false);
        try {
            shop.sql("insert into orders values (2)");
            shop.awaitCondition("Archiving", "False");
            assertThat(owner.ok("databases", "info", "shop")).containsPattern("Phase +Ready\nWarning ");
            assertThat(shop.sql("insert into orders values (3); select pg_postmaster_start_time()"))
                    .isEqualTo(started);
            owner.kubectl("delete", "pods", "-l", "statemesh.net/application=" + shop.server())
                    .succeeded();
            Journey.awaitReplicas(owner, shop.server(), 1);
            shop.sql("insert into orders values (4)");
        } finally {
            bucket.setReachable(true);
        }

        shop.awaitArchived(Instant.now());
        shop.awaitCondition("Archiving", "True");

        assertThat(withKeys(owner)
                        .with("AWS_SECRET_ACCESS_KEY", "mistyped")
                        .run(
                                owner.program(),
                                "databases",
                                "update",
                                "shop",
                                "--backup-to",
                                bucket.secureUrl("/other"),
                                Shell.LONG_TIMEOUT)
                        .err())
                .contains("keeps its previous backup settings");
        shop.awaitArchived(Instant.now());
        assertThat(shop.status().at("/backups/url").asText()).contains("/outage/");
        assertThat(new OwnedDatabase(owner, "copy")
                        .run("restore", "--from=shop", "--no-backups")
                        .sql(ORDERS))
                .isEqualTo("1,2,3,4");
    }

    @Test
    @Order(6)
    void anotherZoneRestoresFromOnlyTheBucketAndThePassphrase() {
        Actor first = customer("first");
        OwnedDatabase shop = createShop(first, withKeys(first), "--backup-to", bucket.secureUrl("/moved"));
        shop.awaitFirstBackup();
        shop.sql("insert into orders values (2)");
        shop.awaitArchived(Instant.now());
        String url =
                Journey.json(first, "databases", "backups", "shop").path("url").asText();
        String passphrase =
                first.ok("databases", "backups", "shop", "--show-passphrase").strip();
        if (IS_BORROWED) {
            deleteWorkloads();
        }
        removeZone();

        Actor second = customer("second");
        assertThat(withKeys(second)
                        .with("STATEMESH_BACKUP_PASSPHRASE", "not the passphrase of these backups")
                        .run(
                                second.program(),
                                "databases",
                                "restore",
                                "wrong",
                                "--from",
                                url,
                                "--size=1Gi",
                                Shell.LONG_TIMEOUT)
                        .err())
                .contains("'wrong' was not created", "passphrase");
        OwnedDatabase moved = new OwnedDatabase(second, "shop")
                .run(
                        withKeys(second).with("STATEMESH_BACKUP_PASSPHRASE", passphrase),
                        "restore",
                        "--from",
                        url,
                        "--size=1Gi",
                        "--no-backups");
        assertThat(moved.sql("insert into orders values (3); " + ORDERS)).isEqualTo("1,2,3");
    }

    @Test
    @Order(7)
    void nodeLossesLoseNoAcknowledgedTransaction() throws Throwable {
        useZone(false);
        Actor owner = customer("losses");
        // With an outside bucket, no object server has to fail over too.
        OwnedDatabase shop = createShop(owner, withKeys(owner), "--public", "--backup-to", bucket.secureUrl("/losses"));
        DatabaseLoad load = new DatabaseLoad(shop);
        load.assertSurvives(() -> awaitRedundancy(shop));

        for (int loss = 1; loss <= NODE_LOSSES; loss++) {
            Journeys.timed("node loss " + loss + " has lost nothing", () -> {
                try {
                    load.assertSurvives(() -> loseNodeOf(shop));
                } finally {
                    setup.powerOnAll();
                }
                awaitRedundancy(shop);
            });
        }
        System.out.println("All " + load.acknowledged().size() + " acknowledged transactions are present.");
        shop.awaitArchived(Instant.now());
    }

    private void loseNodeOf(OwnedDatabase database) {
        String node = Journey.awaitReplicas(database.owner(), database.server(), 1)
                .getFirst()
                .at("/spec/nodeName")
                .asText();
        setup.powerOff(node);
        eventually(
                Duration.ofSeconds(1),
                () -> assertThat(Replicas.readyOn(database.owner(), database.server()))
                        .anyMatch(other -> !other.equals(node)));
        // Otherwise, the wait for redundancy could accept the volume's status from before the loss.
        eventually(
                Duration.ofSeconds(1), () -> assertThat(volumePhase(database)).isNotEqualTo("Healthy"));
    }

    private void awaitRedundancy(OwnedDatabase database) {
        eventually(
                Duration.ofSeconds(1), () -> assertThat(volumePhase(database)).isEqualTo("Healthy"));
    }

    /** The project has no other volume. */
    private static String volumePhase(OwnedDatabase database) {
        return database.owner()
                .kubectl("get", "volumes.statemesh.net", "-o", "jsonpath={.items[*].status.phase}")
                .succeeded();
    }

    private static OwnedDatabase createShop(Actor owner, Shell shell, String... options) {
        OwnedDatabase shop = new OwnedDatabase(owner, "shop")
                .run(shell, "create", Journey.words(List.of("--size=1Gi", "--memory=256Mi"), options));
        shop.sql("create table orders as select 1 as id");
        return shop;
    }

    /** Returns the owner's shell with the credentials of the outside bucket, which it starts on first use. */
    private Shell withKeys(Actor owner) {
        if (bucket == null) {
            bucket = new InternetBucket(folder, "203.0.113");
        }
        return InternetBucket.withKeys(owner.shell())
                .with("AWS_CA_BUNDLE", bucket.authority().toString());
    }

    private Actor customer(String name) {
        if (setup == null) {
            useZone(false);
        }
        owners.add(setup.customer(Capability.DATABASES).sibling(name).register().actor());
        return owners.getLast();
    }

    /** Billing needs elections, which would jail a node that loses power again and again. */
    private void useZone(boolean billing) {
        if (setup != null && hasBilling == billing) {
            return;
        }
        removeZone();
        hasBilling = billing;
        if (IS_BORROWED) {
            setup = Setup.startOrBorrow();
            return;
        }
        setup = Setup.create(Engine.KUBERNETES);
        if (billing) {
            setup.up();
            setup.awaitAllElected();
        } else {
            setup.zone().up(EmbeddedZone.onKubernetes("--bare", "--no-elections"));
        }
    }

    private void removeZone() {
        owners.clear();
        try (Setup _ = setup) {
            setup = null;
        }
    }
}
