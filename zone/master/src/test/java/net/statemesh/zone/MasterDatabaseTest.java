// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.SecretData;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.project.Project;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.databases.declaration.AgentContract;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.identity.PemFiles;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Json;
import net.statemesh.machine.Tls;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The controller with a real API server and a real object server. The agent only confirms what it is told. */
@Tag("acceptance")
class MasterDatabaseTest extends MasterFixture {
    private HttpServer agent;
    private Resource<Volume> volume;
    private volatile Declaration declared;
    private volatile List<Status.Warning> warnings = List.of();

    @BeforeEach
    void startDatabase() throws IOException {
        Database database = new Database();
        database.setMetadata(ObjectMetadata.named(project, "shop"));
        database.setSpec(DatabaseSpec.of(DatabaseEngine.POSTGRES));
        zone.admin().resource(database).create();
        var claim = zone.admin().persistentVolumeClaims().inNamespace(project).withName("db-shop");
        volume = new PlayedDeletedStores(zone.admin(), project).provision("db-shop");
        claim.subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"phase\": \"Bound\"}}");
        // The port is fixed, so each agent takes a loopback address of its own.
        int unique = FreePorts.one();
        String address = "127." + (unique >> 8) + "." + (unique & 0xff) + ".10";
        agent = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(address), AgentContract.ADMIN_PORT), 0);
        agent.createContext("/", exchange -> {
            try (exchange) {
                if (exchange.getRequestURI().getPath().equals(AgentContract.DECLARATION_PATH)) {
                    declared = Json.tolerant().readValue(exchange.getRequestBody(), Declaration.class);
                }
                String revision = declared == null ? "" : declared.revision();
                Status.Phase phase = declared == null ? Status.Phase.STARTING : Status.Phase.READY;
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(Json.bytes(new Status(
                                revision,
                                revision,
                                "",
                                9,
                                1,
                                new Status.Server(phase, "15.8", List.of(15), warnings, null, null))));
            }
        });
        agent.start();
        connectAgent();
    }

    private void connectAgent() {
        String address = agent.getAddress().getAddress().getHostAddress();
        zone.admin()
                .resource(readyPod("db-shop"))
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"podIP\": \"" + address + "\"}}");
        await().until(() -> shop().require().state().phase() == DatabaseStatus.Phase.READY);
    }

    @AfterEach
    void stopAgent() {
        agent.stop(0);
    }

    @Test
    void theArchiveIsServedOverTlsAndGoesWithTheDatabaseOnRequest(@TempDir Path folder) throws Exception {
        try (PlayedObjectServer objects = new PlayedObjectServer(zone.admin(), project, folder)) {
            objects.start();
            Declaration.Repository repository =
                    await().until(() -> declared.backups(), Objects::nonNull).repository();
            PlayedBucket bucket = new PlayedBucket(zone.admin(), project, repository.bucket());
            bucket.patch("{'spec': {'publicRead': true}}").awaitReady();
            String content = "0123456789".repeat(50_000);
            try (S3Client s3 = bucket.s3("default", objects.endpoint())) {
                s3.putObject(request -> request.bucket(repository.bucket()).key("a"), RequestBody.fromString(content));
            }
            assertThat(download(objects.endpoint(), repository))
                    .startsWith("HTTP/1.1 200")
                    .endsWith("\r\n\r\n" + content);

            bucket.resource().delete();
            assertThat(bucket.awaitReason(Reason.IN_USE).message()).contains("database/shop");

            change("deleteBackups", true);
            shop().delete();
            PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
            deleted.named(repository.bucket());
            await().until(() -> zone.application(project, ObjectServerNames.NAME) == null
                    && podNames().isEmpty());
            deleted.request(deleted.named("shop"), "purge");
            objects.start();
            await().untilAsserted(() -> {
                assertThat(shop().get()).isNull();
                assertThat(volume.require().getSpec().purge()).isTrue();
                assertThat(zone.admin().secrets().inNamespace(project).list().getItems())
                        .isEmpty();
                assertThat(zone.admin()
                                .persistentVolumeClaims()
                                .inNamespace(project)
                                .list()
                                .getItems())
                        .isEmpty();
            });
        }
    }

    @Test
    void aDeletedDatabaseReturnsWithItsVolumeAndItsArchiveButANewPassword(@TempDir Path folder) throws Exception {
        try (PlayedObjectServer objects = new PlayedObjectServer(zone.admin(), project, folder)) {
            objects.start();
            new PlayedBucket(zone.admin(), project, "other").create("{}");
            Declaration.Repository before =
                    await().until(() -> declared.backups(), Objects::nonNull).repository();
            await().until(() -> shop().require().state().backups().url() != null);
            String password = declared.logins().getFirst().password();
            PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
            change("deleteBackups", true);
            shop().delete();
            await().until(() -> shop().get() == null);
            declared = null;

            deleted.restore(deleted.named("shop"));
            var claim =
                    zone.admin().persistentVolumeClaims().inNamespace(project).withName("db-shop");
            claim.subresource("status")
                    .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"phase\": \"Bound\"}}");
            connectAgent();

            assertThat(claim.require().getSpec().getVolumeName())
                    .isEqualTo(volume.require().getMetadata().getName());
            assertThat(declared.initialized()).isTrue();
            assertThat(declared.logins().getFirst().password()).isNotEqualTo(password);
            assertThat(declared.backups().repository())
                    .extracting(Declaration.Repository::bucket, Declaration.Repository::passphrase)
                    .containsExactly(before.bucket(), before.passphrase());
            assertThat(shop().require().getSpec().deleteBackups()).isFalse();
            assertThat(deleted.all()).isEmpty();
        }
    }

    @Test
    void aDatabaseWhoseVolumeWasPurgedIsNotRestoredEmpty() {
        PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
        shop().delete();
        await().until(() -> shop().get() == null);
        volume.delete();

        assertThat(deleted.refusal(deleted.named("shop"))).contains("Its volume db-shop was purged");
        assertThat(shop().get()).isNull();
    }

    @Test
    void aVolumeThatWasRestoredUnderAnotherNameIsNeitherTakenBackNorPurged() {
        PlayedDeletedStores deleted = new PlayedDeletedStores(zone.admin(), project);
        shop().delete();
        await().until(() -> shop().get() == null);
        Volume claimed = volume.require();
        claimed.setStatus(VolumeStatus.pending("rescued", "", "", ""));
        zone.admin().resource(claimed).updateStatus();

        assertThat(deleted.refusal(deleted.named("shop"))).contains("restored as 'rescued'");

        deleted.request(deleted.named("shop"), "purge");
        await().until(() ->
                deleted.all().stream().noneMatch(store -> store.name().startsWith("database-shop-")));
        assertThat(volume.require().getSpec().purge()).isFalse();
    }

    @Test
    void aRotationReplacesThePodsOfApplicationsButNotTheServer() {
        Application web = new Application();
        web.setMetadata(ObjectMetadata.named(project, "web"));
        web.setSpec(ApplicationSpec.of(ContainerSpec.of("web", "ok:1")
                        .withEnv(List.of(new EnvVariable(
                                "URL", null, new EnvVariable.SecretKey("database.shop", DatabaseSecret.DATABASE_URL)))))
                .drainSeconds(0)
                .build());
        zone.admin().resource(web).create();
        String client = readyPod("web").getMetadata().getName();
        String server = readyPod("db-shop").getMetadata().getName();

        change("publicAccess", true);
        change("passwordNonce", "a");
        await().until(() -> shop().require().state().passwordNonce().equals("a"));

        assertThat(podNames()).contains(server).doesNotContain(client);
        assertThat(declared.logins()).hasToString("[app_b]");
        assertThat(SecretData.entry(
                        zone.admin()
                                .secrets()
                                .inNamespace(project)
                                .withName("database.shop")
                                .get(),
                        DatabaseSecret.PUBLIC_URL))
                .isEqualTo(
                        "postgresql://app_b:%s@%s/app?sslmode=verify-full",
                        declared.logins().getFirst().password(),
                        shop().require().state().publicEndpoint());
    }

    @Test
    void aFailingArchiveIsAWarningAndDoesNotHoldUpTheDeletionOfTheProject() {
        warnings = List.of(new Status.Warning(Status.Problem.ARCHIVE_FAILING, "The bucket is unreachable."));

        await().untilAsserted(() -> assertThat(
                        zone.admin().v1().events().inNamespace(project).list().getItems())
                .filteredOn(event -> event.getInvolvedObject().getKind().equals("Database"))
                .extracting(event -> event.getType() + " " + event.getReason())
                .containsExactly("Warning ArchiveFailing"));
        assertThat(shop().require().state().phase()).isEqualTo(DatabaseStatus.Phase.READY);

        zone.admin().resources(Project.class).withName(project).delete();
        await().until(() -> zone.admin().namespaces().withName(project).get() == null);
    }

    /** Verifies the server's certificate against the declared CA and host. */
    private static String download(URI server, Declaration.Repository repository) throws Exception {
        String host = URI.create(repository.endpoint()).getHost();
        TrustManager trust =
                Tls.trust(PemFiles.parseCertificates(repository.authorities().getBytes(StandardCharsets.UTF_8)));
        try (SSLSocket socket = (SSLSocket) Tls.context("TLS", null, trust)
                .getSocketFactory()
                .createSocket(
                        new Socket(InetAddress.ofLiteral(server.getHost()), server.getPort()),
                        host,
                        server.getPort(),
                        true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.getOutputStream()
                    .write("GET /%s/a HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n"
                            .formatted(repository.bucket(), host)
                            .getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Pod readyPod(String application) {
        return await().until(
                        () -> zone
                                .admin()
                                .pods()
                                .inNamespace(project)
                                .withLabel(Labels.APPLICATION, application)
                                .list()
                                .getItems()
                                .stream()
                                .filter(StatusConditions::isReady)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private void change(String field, Object value) {
        shop().patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(Map.of("spec", Map.of(field, value))));
    }

    private Resource<Database> shop() {
        return zone.admin().resources(Database.class).inNamespace(project).withName("shop");
    }
}
