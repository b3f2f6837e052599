// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cluster.Sha256;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.images.Digest;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.ImageErrors;
import net.statemesh.images.OciImage;
import net.statemesh.images.Registry;
import net.statemesh.images.RegistryReplica;
import net.statemesh.images.RegistryStorage;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.registry.RegistryClearing;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.supervisor.Listening;
import net.statemesh.machine.FileTree;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docker-registry, the token service and the API server on loopback, configured as in a zone. */
@Tag("acceptance")
class RegistryTokensTest {
    @TempDir
    static Path root;

    private static final Parts PARTS = new Parts();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final AtomicLong SPARE_BYTES = new AtomicLong(Long.MAX_VALUE);
    private static KubernetesClient master;
    private static ZoneFolder folder;
    private static String address;
    private static String realm;
    private static KubernetesClient administrator;
    private static SSLContext anonymous;
    private static String alice;
    private static String bob;
    private static Digest layer;

    @BeforeAll
    static void start() throws Exception {
        address = "127.0.0.1:" + FreePorts.one();
        ZoneRecord zone = new ZoneRecord(
                "z", "statemesh.localhost", 8443, 8080, 6440, 64, address, new NetworkPlan(64, 2).nodes(), List.of());
        folder = new ZoneFolder(root);
        Site site = new Site(folder, zone);
        ZonePki pki = new ZonePki(folder, zone, Clock.systemUTC(), new SecureRandom());
        pki.ensure(Programs.identities(site));
        pki.ensure(List.of(
                new ZoneIdentity("registry", new Subject("registry"), Usage.SERVER, List.of(), List.of("127.0.0.1"))));
        Programs.writeFiles(site);
        anonymous = ClientTls.context(Files.readString(folder.certificate(ZonePki.ZONE_CA)), null, null);

        MasterFile written =
                JsonFile.read(MasterProgram.config(folder), MasterFile.class).orElseThrow();
        MasterFile file = new MasterFile(written.stateFolder(), List.of("127.0.0.1:0"), written.pki(), written.zone());
        String url = "https://127.0.0.1:"
                + PARTS.keep(EmbeddedApi.start(file, folder.pki())).port();
        EmbeddedApi.install(url, folder.pki(), file, Programs.manifests(site));
        administrator = PARTS.keep(RoleClient.of(url, folder.pki(), "admin"));
        master = PARTS.keep(RoleClient.of(url, folder.pki(), "master"));
        realm = "127.0.0.1:"
                + PARTS.keep(new RegistryTokens(
                                folder,
                                "api-server",
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                                url,
                                address,
                                SPARE_BYTES::get))
                        .port();

        Path config =
                Files.writeString(root.resolve("registry.yml"), RegistryProgram.configuration(folder, address, realm));
        Process registry = new ProcessBuilder("docker-registry", "serve", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("registry.log").toFile())
                .start();
        PARTS.keep((AutoCloseable) () -> registry.destroyForcibly().waitFor());
        await().atMost(Duration.ofMinutes(1)).until(() -> Listening.at(address));

        alice = ownerOf("shop");
        bob = ownerOf("blog");
        try (Registry client = Registry.secure(address, anonymous, alice);
                OciImage image = image().build()) {
            client.send(image(), "shop/web:latest", (bytes, total) -> {});
            layer = new Digest(JSON.readTree(client.manifest("shop/web:latest").orElseThrow())
                    .at("/layers/0/digest")
                    .asText());
            client.push(image, "shop/other:1");
        }
    }

    @AfterAll
    static void stop() {
        PARTS.close();
    }

    @Test
    void ownerOfAnotherProjectCanNeitherPullNorPush() {
        try (Registry client = Registry.secure(address, anonymous, bob);
                OciImage image = image().build()) {
            assertThat(client.acceptsApiTokens()).isTrue();
            assertDenied(() -> client.manifest("shop/web:latest"));
            assertDenied(() -> client.tags("shop/web"));
            assertDenied(() -> client.push(image, "shop/web:latest"));
            assertDenied(() -> client.push(image, ZoneImages.PAUSE));
            assertDenied(() -> client.push(image, "blog:1"));
            assertThat(client.push(image, "blog/web:1")).isEqualTo(image.digest());
        }
    }

    @Test
    void certificateOfTheZoneCaGivesOnlyThePermissionsOfItsSubject() {
        try (OciImage image = image().build()) {
            for (String identity : List.of("node-1", "ingress", "master")) {
                try (Registry client = Registry.secure(address, MutualTls.of(folder, identity))) {
                    assertDenied(() -> client.push(image, "shop/web:latest"));
                    assertDenied(() -> client.manifest("shop/web:latest"));
                    assertThat(client.manifest("statemesh/pause:none")).isEmpty();
                }
            }
            try (Registry client = Registry.secure(address, MutualTls.administrator(folder))) {
                assertThat(client.manifest("shop/web:latest")).isPresent();
                assertThat(client.push(image, ZoneImages.PAUSE)).isEqualTo(image.digest());
            }
        }
    }

    @Test
    void blobIsMountedOnlyFromARepositoryThatTheCallerCanPull() throws Exception {
        String mount = "/copy/blobs/uploads/?from=shop/web&mount=" + layer;
        String bobs = token(anonymous, "bob:" + bob, "repository:blog/copy:pull,push", "repository:shop/web:pull");
        String alices =
                token(anonymous, "alice:" + alice, "repository:shop/copy:pull,push", "repository:shop/web:pull");

        assertThat(status("POST", "blog" + mount, bobs)).isEqualTo(401);
        assertThat(status("HEAD", "blog/copy/blobs/" + layer, bobs)).isEqualTo(404);
        assertThat(status("POST", "shop" + mount, alices)).isEqualTo(201);
    }

    @Test
    void onlyTheAdministratorReadsTheCatalog() throws Exception {
        String catalog = "registry:catalog:*";

        assertThat(status("GET", "_catalog", token(anonymous, "alice:" + alice, catalog)))
                .isEqualTo(401);
        assertThat(status("GET", "_catalog", token(MutualTls.administrator(folder), "", catalog)))
                .isEqualTo(200);
    }

    @Test
    void nodePullsOnlyWhatItsOwnPodNamesAndMayUse() throws Exception {
        SSLContext node = MutualTls.of(folder, "node-1");
        pod("shop", "own");
        pod("blog", "foreign");

        assertThat(pull(node, "shop/own", "shop/web/manifests/latest")).isEqualTo(200);
        assertThat(pull(node, "shop/own", "shop/other/manifests/1")).isEqualTo(401);
        assertThat(pull(node, "blog/foreign", "shop/web/manifests/latest")).isEqualTo(401);
        for (SSLContext other : List.of(MutualTls.of(folder, "node-2"), anonymous)) {
            assertThat(ask(other, ImageRepository.POD_USER + ":shop/own", "repository:shop/web:pull")
                            .statusCode())
                    .isEqualTo(401);
        }

        administrator.resource("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: shared, namespace: shop}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: statemesh-image-puller}
                subjects: [{kind: ServiceAccount, name: default, namespace: blog}]
                """).create();
        assertThat(pull(node, "blog/foreign", "shop/web/manifests/latest")).isEqualTo(200);
    }

    @Test
    void revokedOrMissingCredentialsGetNoToken() throws Exception {
        String carol = ownerOf("wiki");
        assertThat(ask(anonymous, "carol:" + carol, "repository:wiki/web:pull").statusCode())
                .isEqualTo(200);

        administrator.serviceAccounts().inNamespace("wiki").withName("owner").delete();

        assertThat(ask(anonymous, "carol:" + carol, "repository:wiki/web:pull").statusCode())
                .isEqualTo(401);
        assertThat(ask(anonymous, "", "repository:wiki/web:pull").statusCode()).isEqualTo(401);
        assertThat(ask(MutualTls.administrator(folder), "carol:" + carol, "repository:wiki/web:pull")
                        .statusCode())
                .as("a certificate does not make up for a wrong password")
                .isEqualTo(401);
    }

    @Test
    void malformedScopesAndDeletionAreGrantedNothing() throws Exception {
        String token = token(
                anonymous,
                "bob:" + bob,
                "repository:blog/../shop/web:pull",
                "repository:blog/web:delete,*",
                "repository:blog//x:pull",
                "x");

        assertThat(JSON.readTree(Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]))
                        .path("access"))
                .isEmpty();
    }

    @Test
    void imagesOfADeletedProjectAreNotInherited() throws Exception {
        try (Registry client = Registry.secure(address, anonymous, ownerOf("short"));
                Registry admin = Registry.secure(address, MutualTls.administrator(folder));
                OciImage image = image().build()) {
            client.push(image, "short/web:kept");
            admin.push(image, "shorter/web:kept");

            new RegistryStorage(folder.registryImages()).removeProject("short");

            assertThat(client.manifest("short/web:kept")).isEmpty();
            assertThat(admin.manifest("shorter/web:kept")).isPresent();
        }
    }

    @Test
    void fullProjectPushesAgainAfterPruning() throws Exception {
        String owner = ownerOf("films");
        try (Registry client = Registry.secure(address, anonymous, owner);
                RegistryClearing _ = RegistryClearing.start(master, address, folder.registryImages())) {
            client.send(random(2), "films/web:unused", (_, _) -> {});
            client.send(image(), "films/web:used", (_, _) -> {});
            administrator.resource("""
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: stopped, namespace: films}
                    spec:
                      replicas: 0
                      selector: {matchLabels: {a: b}}
                      template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: "%s/films/web:used"}]}}
                    """.formatted(address)).create();
            limit("films", "1Mi");
            assertNoSpace(() -> client.token("films/web", true), "image quota of 1Mi: its images use 3Mi");
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.isRegularFile(uploads("films")));
            assertNoSpace(
                    () -> {
                        try (OciImage more = random(1).build()) {
                            client.push(more, "films/web:with-an-earlier-token");
                        }
                    },
                    "image quota");
            assertThat(client.manifest("films/web:unused")).isPresent();
            assertThat(usage("films", bob).statusCode()).isEqualTo(403);

            String request = administrator
                    .resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace("films")
                            .withName(ImageRepository.PRUNE_REQUEST)
                            .endMetadata()
                            .build())
                    .create()
                    .getMetadata()
                    .getUid();
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> usage("films", owner).body().contains(request));

            assertThat(client.tags("films/web")).containsExactly("used");
            client.send(image(), "films/next:1", (_, _) -> {});
        }
    }

    @Test
    void endlessUploadIsDiscardedWhileItRunsAndCannotBeCommitted() throws Exception {
        String owner = ownerOf("endless");
        limit("endless", "1Mi");
        String bearer = "Bearer " + token(anonymous, "x:" + owner, "repository:endless/web:pull,push");
        URI location = URI.create(send(
                        anonymous,
                        HttpRequest.newBuilder(URI.create("https://" + address + "/v2/endless/web/blobs/uploads/"))
                                .header("Authorization", bearer)
                                .POST(HttpRequest.BodyPublishers.noBody()))
                .headers()
                .firstValue("Location")
                .orElseThrow());
        byte[] half = new byte[2 << 20];
        String hash = Sha256.of("\0".repeat(2 * half.length));
        try (Socket socket = anonymous.getSocketFactory().createSocket(location.getHost(), location.getPort())) {
            OutputStream out = socket.getOutputStream();
            out.write("PUT %s&digest=sha256:%s HTTP/1.0\r\nAuthorization: %s\r\nContent-Length: %d\r\n\r\n"
                    .formatted(location, hash, bearer, 2 * half.length)
                    .getBytes(StandardCharsets.US_ASCII));
            out.write(half);
            awaitDiscarded();

            out.write(half);
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .containsPattern("^HTTP/1.0 (400|404|500)");
        }
        awaitDiscarded();
        assertThat(new RegistryReplica(folder.registryImages()).blob(new Digest("sha256:" + hash)))
                .doesNotExist();
    }

    @Test
    void reserveRefusesProjectsButNeitherPullsNorTheZonesImages() {
        SPARE_BYTES.set(0);
        try (Registry client = Registry.secure(address, anonymous, alice);
                Registry admin = Registry.secure(address, MutualTls.administrator(folder))) {
            assertNoSpace(() -> client.send(random(1), "shop/large:1", (_, _) -> {}), "reserved for the zone");
            assertThat(client.manifest("shop/web:latest")).isPresent();
            admin.send(random(1), "service:1", (_, _) -> {});
        } finally {
            SPARE_BYTES.set(Long.MAX_VALUE);
        }
    }

    private static void awaitDiscarded() {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                FileTree.entries(folder.registryImages().resolve("aborted")))
                        .filteredOn(file -> file.getFileName().toString().startsWith("endless@"))
                        .isNotEmpty()
                        .allSatisfy(file -> assertThat(file).isEmptyFile()));
    }

    private static Path uploads(String project) {
        return folder.registryImages().resolve("docker/registry/v2/repositories", project, "web/_uploads");
    }

    private static HttpResponse<String> usage(String project, String token) throws Exception {
        return send(
                anonymous,
                HttpRequest.newBuilder(URI.create("https://" + realm + "/image-usage/" + project))
                        .header("Authorization", "Bearer " + token));
    }

    private static void limit(String project, String size) {
        administrator
                .resource(
                        "apiVersion: statemesh.net/v1alpha1\nkind: Project\nmetadata: {name: %s}\nspec: {quota: {images: %s}}"
                                .formatted(project, size))
                .create();
    }

    private static ImageBuilder random(int mebibytes) {
        byte[] content = new byte[mebibytes << 20];
        new SecureRandom().nextBytes(content);
        return new ImageBuilder().file("film", content, 0644);
    }

    private static void assertNoSpace(ThrowingCallable push, String reason) {
        assertThatThrownBy(push)
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        refused -> assertThat(refused.code()).isEqualTo(ImageErrors.NO_SPACE));
    }

    private static ImageBuilder image() {
        return new ImageBuilder().file("recipe", new byte[9], 0644);
    }

    /** Creates a namespace, and returns the API token of an account that owns it. */
    private static String ownerOf(String project) throws IOException {
        administrator
                .resourceList("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: NAME}
                ---
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: owner, namespace: NAME}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: owner, namespace: NAME}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: statemesh-project-owner}
                subjects: [{kind: ServiceAccount, name: owner, namespace: NAME}]
                """.replace("NAME", project))
                .items()
                .forEach(object -> administrator.resource(object).create());
        return JSON.readTree(administrator.raw(
                        "/api/v1/namespaces/" + project + "/serviceaccounts/owner/token", "POST", "{}"))
                .at("/status/token")
                .asText();
    }

    private static void pod(String project, String name) {
        administrator.resource("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: %s}
                spec: {nodeName: node-1, initContainers: [{name: i, image: "%s/shop/web"}], containers: [{name: c, image: x}]}
                """.formatted(name, project, address)).create();
    }

    private static int pull(SSLContext node, String pod, String path) throws Exception {
        String scope = "repository:" + path.substring(0, path.indexOf("/manifests")) + ":pull";
        return status("GET", path, token(node, ImageRepository.POD_USER + ":" + pod, scope));
    }

    private static String token(SSLContext tls, String credentials, String... scopes) throws Exception {
        HttpResponse<String> response = ask(tls, credentials, scopes);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).path("token").asText();
    }

    private static HttpResponse<String> ask(SSLContext tls, String credentials, String... scopes) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("https://" + realm + "/token?scope=" + String.join("&scope=", scopes)));
        if (!credentials.isEmpty()) {
            request.header(
                    "Authorization",
                    "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)));
        }
        return send(tls, request);
    }

    private static int status(String method, String path, String token) throws Exception {
        return send(
                        anonymous,
                        HttpRequest.newBuilder(URI.create("https://" + address + "/v2/" + path))
                                .header("Authorization", "Bearer " + token)
                                .header("Accept", "application/vnd.oci.image.manifest.v1+json")
                                .method(method, HttpRequest.BodyPublishers.noBody()))
                .statusCode();
    }

    private static HttpResponse<String> send(SSLContext tls, HttpRequest.Builder request) throws Exception {
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private static void assertDenied(ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        denied -> assertThat(denied.code()).isEqualTo(ImageErrors.REGISTRY_DENIED));
    }
}
