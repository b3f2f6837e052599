// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static net.statemesh.acceptance.journeys.Journey.eventually;
import static net.statemesh.acceptance.journeys.Journey.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.InternetBucket;
import net.statemesh.acceptance.Shell;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A project's owner uses databases from outside the zone, with psql, JDBC, redis-cli and OpenTofu. */
@Tag("machines")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OutsideClientsTest {
    private static final String OPENTOFU = System.getProperty("statemesh.opentofu", Journey.ROOT + "/.build/opentofu");

    private Setup setup;
    private Customer customer;
    private Actor owner;

    @BeforeAll
    void start() {
        setup = Setup.startOrBorrow();
    }

    @BeforeEach
    void register() {
        String name = "outside-" + UUID.randomUUID().toString().substring(0, 6);
        customer = new Customer(setup, name, setup.admin().folder()).register();
        owner = customer.actor();
    }

    @AfterEach
    void deleteProject() {
        setup.admin()
                .kubectl("delete", "project", customer.name(), "--wait=false")
                .succeeded();
    }

    @AfterAll
    void stop() {
        setup.close();
    }

    @Test
    void postgresIsReachableOnlyOverTlsAndWhileItsOwnerAllowsIt() throws SQLException {
        databases("create", "shop");
        assertThat(field("application/db-shop", ".status.urls")).isEmpty();

        URI url = publish("shop");
        assertThat(url).hasParameter("sslmode", "verify-full");
        eventually(() -> psql(url.toString(), "select 1").succeeded());
        psql(url.toString(), "create extension citext; create table notes as select upper('grüß')::citext as body")
                .succeeded();
        assertThat(jdbc(url, "verify-full")).isEqualTo("GRÜß");

        assertThat(psql(url.toString().replace("verify-full", "disable"), "select 1")
                        .err())
                .contains("sslmode=require");
        assertThatThrownBy(() -> jdbc(url, "disable")).hasMessageContaining("sslmode=require");
        assertThat(psql(url.toString().replace("@", "wrong@"), "select 1").err())
                .contains("password authentication failed");

        databases("update", "shop", "--no-public");
        eventually(() -> assertThat(psql(url.toString(), "select 1").err()).contains("unrecognized name"));
    }

    @Test
    void redisKeepsItsKeysThroughARestartARotationAndARestore() {
        databases("create", "cache", "--engine=redis");
        assertThat(field("application/db-cache", ".status.urls")).isEmpty();
        URI first = publish("cache");
        eventually(() -> assertThat(redis(first, "set", "color", "green").out()).isEqualTo("OK\n"));
        assertThat(owner.run("redis-cli", "-u", first.toString().replace("rediss:", "redis:"), "ping")
                        .exitCode())
                .isNotZero();

        owner.kubectl(
                        "delete",
                        "pod",
                        Journey.awaitReplicas(owner, "db-cache", 1)
                                .getFirst()
                                .at("/metadata/name")
                                .asText())
                .succeeded();
        awaitColor(first, "green");

        databases("rotate", "cache");
        URI second = publicUrl("cache");
        awaitColor(second, "green");
        eventually(() -> assertThat(redis(first, "ping").all()).contains("WRONGPASS"));

        assertThat(owner.ok("databases", "connect", "cache", "-c", "GET color")).contains("green");
        assertThat(owner.statemesh("databases", "connect", "cache", "--", "INCR", "color")
                        .all())
                .startsWith("exit 1")
                .contains("not an integer");

        String folder = setup.outsideBucket().secureUrl("/" + customer.name());
        volumes("backup", "db-cache", "--to", folder);
        assertThat(redis(second, "set", "color", "red").out()).isEqualTo("OK\n");
        volumes("restore", "db-copy", "--backup", folder);
        databases("create", "copy", "--engine=redis", "--adopt-volume");
        awaitColor(publish("copy"), "green");

        databases("update", "cache", "--no-public");
        eventually(() -> assertThat(redis(second, "ping").exitCode()).isNotZero());
    }

    @Test
    void openTofuCreatesChangesAndDestroysTheExample(@TempDir Path folder) throws IOException {
        owner.ok(
                "deploy",
                "site",
                "--path",
                Journey.ROOT.resolve("examples/hello").toString(),
                Shell.LONG_TIMEOUT);
        String domain = customer.name() + ".example";
        Files.copy(Journey.ROOT.resolve("examples/opentofu/main.tf"), folder.resolve("main.tf"));
        Files.writeString(folder.resolve("terraform.tfvars"), """
                kubeconfig = "%s"
                project = "%s"
                domain = "%s"
                image = "%s"
                """.formatted(
                owner.kubeconfig(), customer.name(), domain, field("application/site", ".spec.containers[0].image")));
        tofu(folder, "init", "-plugin-dir=" + providerMirror(folder));

        assertThat(tofu(folder, "apply", "-auto-approve")).contains("3 added, 0 changed, 0 destroyed");
        assertThat(field("database/shop", ".status.phase")).isEqualTo("Ready");
        assertThat(Journey.exec(owner, "shop", "echo $DATABASE_URL").succeeded())
                .startsWith("postgres")
                .contains("@db-shop");
        assertThat(field("customdomain/" + domain, ".spec.application")).isEqualTo("shop");
        assertThat(tofu(folder, "plan", "-detailed-exitcode")).contains("No changes.");

        Files.writeString(folder.resolve("larger.auto.tfvars"), "replicas = 2\ndatabase_size = \"3Gi\"\n");
        assertThat(tofu(folder, "apply", "-auto-approve")).contains("0 added, 2 changed, 0 destroyed");
        assertThat(field("application/shop", ".status.readyReplicas")).isEqualTo("2");
        eventually(() -> assertThat(field("pvc/db-shop", ".spec.resources.requests.storage"))
                .isEqualTo("3Gi"));
        assertThat(tofu(folder, "plan", "-detailed-exitcode")).contains("No changes.");

        assertThat(tofu(folder, "destroy", "-auto-approve")).contains("3 destroyed");
        eventually(() -> assertThat(owner.kubectl("get", "databases,applications,customdomains,pvc", "-o", "name")
                        .succeeded())
                .doesNotContain("shop", domain));
    }

    /** Offers the installed provider under the name of OpenTofu's registry, so that nothing is downloaded. */
    private Path providerMirror(Path folder) throws IOException {
        Path mirror = Files.createDirectory(folder.resolve("providers"));
        owner.run("cp", "-rs", OPENTOFU + "/plugins/registry.terraform.io", mirror + "/registry.opentofu.org")
                .succeeded();
        return mirror;
    }

    private String tofu(Path folder, String command, String option) {
        return owner.run(OPENTOFU + "/bin/tofu", "-chdir=" + folder, command, "-no-color", "-input=false", option)
                .succeeded();
    }

    private String field(String object, String path) {
        return owner.kubectl("get", object, "-o", "jsonpath={" + path + "}").succeeded();
    }

    private void databases(String... arguments) {
        owner.ok(words(List.of(words(List.of("databases"), arguments)), Shell.LONG_TIMEOUT));
    }

    private void volumes(String... arguments) {
        InternetBucket.withKeys(owner.shell())
                .with("AWS_CA_BUNDLE", setup.outsideBucket().authority().toString())
                .with("STATEMESH_BACKUP_PASSPHRASE", "a passphrase for a test")
                .run(words(List.of(owner.program(), "volumes"), arguments))
                .succeeded();
    }

    private URI publish(String database) {
        databases("update", database, "--public");
        return publicUrl(database);
    }

    private URI publicUrl(String database) {
        return URI.create(
                owner.ok("databases", "connect", database, "--public-url").strip());
    }

    private Shell.Result psql(String url, String sql) {
        return owner.shell().with("PGSSLROOTCERT", owner.authority().toString()).run("psql", "-XAtc", sql, url);
    }

    private String jdbc(URI url, String mode) throws SQLException {
        String[] login = url.getUserInfo().split(":", 2);
        String address = "jdbc:postgresql://%s:%d%s?sslmode=%s&sslrootcert=%s"
                .formatted(url.getHost(), url.getPort(), url.getPath(), mode, owner.authority());
        try (Connection connection = DriverManager.getConnection(address, login[0], login[1]);
                ResultSet rows = connection.createStatement().executeQuery("select body from notes")) {
            rows.next();
            return rows.getString(1);
        }
    }

    private Shell.Result redis(URI url, String... command) {
        return owner.run(
                "redis-cli",
                words(
                        List.of(
                                "--tls",
                                "--cacert",
                                owner.authority().toString(),
                                "--sni",
                                url.getHost(),
                                "-u",
                                url.toString()),
                        command));
    }

    private void awaitColor(URI url, String color) {
        eventually(() -> assertThat(redis(url, "get", "color").all()).containsPattern("(?m)^" + color + "$"));
    }
}
