// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsExchange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManagerFactory;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Registries answer in more ways than one. */
class RegistryTest {
    private static final String PASSWORD = "changeit";

    private final List<Long> pauses = new ArrayList<>();
    private FakeRegistry server;
    private FakeRegistry storage;
    private OciImage image;

    @BeforeEach
    void start() throws IOException {
        server = new FakeRegistry();
        storage = new FakeRegistry();
        image = new ImageBuilder().file("a", "hello".getBytes(UTF_8), 0644).build();
    }

    @AfterEach
    void stop() {
        image.close();
        server.close();
        storage.close();
    }

    @Test
    void layersMayLieOnAnotherHost() {
        server.first = request -> request.getRequestMethod().equals("HEAD") && redirect(request, 307, storage);
        storage.first = request -> {
            request.sendResponseHeaders(200, -1);
            return true;
        };
        push();
        assertThat(server.count("POST")).isZero();
        assertThat(storage.count("HEAD")).isEqualTo(2);
    }

    @Test
    void summaryHasTheDigestOfTheIndexAndTheVolumesOfThisMachinesVariant() {
        Map<String, byte[]> stored = new HashMap<>();
        Function<String, Digest> store = json -> {
            Digest digest = Digest.of(json.getBytes(UTF_8));
            stored.put(digest.value(), json.getBytes(UTF_8));
            return digest;
        };
        Digest config = store.apply("{\"config\": {\"Volumes\": {\"/rows\": {}}}}");
        Digest manifest = store.apply("{\"config\": {\"digest\": \"" + config + "\"}}");
        Digest index = store.apply("""
                {"manifests": [{"digest": "%s", "platform": {"os": "linux", "architecture": "%s"}}]}
                """.formatted(manifest, LayeredImage.ARCHITECTURE));
        server.first = request -> {
            String name = request.getRequestURI().getPath().replaceFirst(".*/", "");
            byte[] body = stored.get(name.equals("1") ? index.value() : name);
            request.sendResponseHeaders(200, body.length);
            request.getResponseBody().write(body);
            return true;
        };

        try (Registry registry = Registry.plain(server.hostAndPort())) {
            assertThat(registry.summary("shop/db", "1"))
                    .isEqualTo(registry.summary("shop/db", index.value()))
                    .isEqualTo(new ImageSummary(index, List.of("/rows")));
        }
    }

    @Test
    void uploadsGoWhereTheRegistryWantsThem() {
        server.first = request -> request.getRequestMethod().equals("POST") && redirect(request, 202, storage);
        push();
        assertThat(storage.count("PUT")).isEqualTo(2);
    }

    @Test
    void lettersOfHostsDoNotMatter() {
        server.first = request -> {
            if (!request.getRequestMethod().equals("POST")) {
                return false;
            }
            request.getResponseHeaders()
                    .set("Location", "HTTP://LocalHost:" + server.port() + "/v2/web/a/blobs/uploads/1");
            request.sendResponseHeaders(202, -1);
            return true;
        };
        push();
        assertThat(server.stored).containsKey("/v2/web/a/manifests/1");
    }

    @Test
    void comesBackLaterWhenTheRegistryIsBusy() {
        AtomicInteger refused = new AtomicInteger();
        server.first = request -> refused.getAndIncrement() < 6 && refuse(request, 429, "");
        push();
        assertThat(pauses).containsExactly(200L, 400L, 800L, 1600L, 3200L, 5000L);
    }

    @Test
    void waitsAsLongAsTheRegistryAsks() {
        AtomicInteger refused = new AtomicInteger();
        server.first = request -> switch (refused.getAndIncrement()) {
            case 0 -> refuse(request, 429, "7");
            case 1 ->
                refuse(
                        request,
                        503,
                        DateTimeFormatter.RFC_1123_DATE_TIME.format(
                                ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(12)));
            default -> false;
        };
        push();
        assertThat(pauses.getFirst()).isEqualTo(7_000);
        assertThat(pauses.getLast()).isBetween(9_000L, 13_000L);
    }

    @Test
    void doesNotWaitForAnHour() {
        server.first = request -> refuse(request, 429, "3600");
        assertThatThrownBy(this::push).hasMessageContaining("returned status 429");
        assertThat(pauses).isEmpty();
    }

    @Test
    void sendsAgainWhatTheRegistryHasLostMeanwhile() {
        AtomicInteger manifests = new AtomicInteger();
        server.first = request -> {
            if (!request.getRequestURI().getPath().contains("/manifests/") || manifests.getAndIncrement() > 0) {
                return false;
            }
            server.stored.clear();
            byte[] error =
                    "{\"errors\":[{\"code\":\"MANIFEST_BLOB_UNKNOWN\",\"message\":\"blob unknown\"}]}".getBytes(UTF_8);
            request.sendResponseHeaders(400, error.length);
            request.getResponseBody().write(error);
            return true;
        };
        push();
        assertThat(server.stored).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Basic", "Bearer"})
    @Tag("slow")
    void loginAnswersTheChallengeOfAPrivateRegistry(String scheme, @TempDir Path folder) throws Exception {
        SSLContext tls = context(keys(folder), true);
        try (FakeRegistry secure = new FakeRegistry(tls);
                Registry right = Registry.withLogin(secure.hostAndPort(), tls, "right");
                Registry wrong = Registry.withLogin(secure.hostAndPort(), tls, "wrong")) {
            secure.first = request -> {
                boolean wantsToken = request.getRequestURI().getPath().endsWith("/token");
                boolean isAllowed = ((wantsToken || scheme.equals("Basic")) ? "Basic right" : "Bearer issued")
                        .equals(request.getRequestHeaders().getFirst("Authorization"));
                request.getResponseHeaders()
                        .set("WWW-Authenticate", scheme + " realm=\"https://" + secure.hostAndPort() + "/v2/token\"");
                try (request) {
                    request.sendResponseHeaders(isAllowed ? 200 : 401, 0);
                    request.getResponseBody()
                            .write((wantsToken ? "{\"token\": \"issued\"}" : "{\"tags\": [\"1\"]}").getBytes(UTF_8));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                return true;
            };

            assertThat(right.tags("team/base")).containsExactly("1");
            assertThatThrownBy(() -> wrong.tags("team/base"))
                    .isInstanceOfSatisfying(
                            StateMeshException.class, e -> assertThat(e.code()).isEqualTo(ImageErrors.REGISTRY_DENIED));
        }
    }

    @Test
    @Tag("slow")
    void theClientsCertificateStaysWithTheRegistry(@TempDir Path folder) throws Exception {
        KeyStore keys = keys(folder);
        SSLContext identity = context(keys, true);
        SSLContext platform = SSLContext.getDefault();
        SSLContext.setDefault(context(keys, false));
        List<String> shown = java.util.Collections.synchronizedList(new ArrayList<>());
        try (FakeRegistry secure = new FakeRegistry(identity);
                FakeRegistry elsewhere = new FakeRegistry(identity);
                Registry client = Registry.secure(secure.hostAndPort(), identity)) {
            secure.first = request -> {
                shown.add("registry " + showsCertificate(request));
                return request.getRequestMethod().equals("HEAD")
                        && redirectTo(request, 307, "https://" + elsewhere.hostAndPort());
            };
            elsewhere.first = request -> {
                shown.add("elsewhere " + showsCertificate(request));
                request.sendResponseHeaders(200, -1);
                return true;
            };
            client.push(image, "web/a:1");
            assertThat(shown).contains("registry true", "elsewhere false").doesNotContain("elsewhere true");
        } finally {
            SSLContext.setDefault(platform);
        }
    }

    @Test
    void nodesPullByDigestSoThatWhatRunsNeverChanges() {
        try (Registry client = Registry.plain("registry.example:5000")) {
            Digest digest = Digest.of(new byte[] {1});
            assertThat(client.pullName(ImageReference.parse("web/shop:1"), digest))
                    .isEqualTo("registry.example:5000/web/shop@" + digest);
        }
    }

    private void push() {
        try (Registry client = new Registry(server.hostAndPort(), null, pauses::add)) {
            client.push(image, "web/a:1");
        }
    }

    private static boolean redirect(HttpExchange request, int status, FakeRegistry target) throws IOException {
        return redirectTo(request, status, "http://" + target.hostAndPort());
    }

    private static boolean redirectTo(HttpExchange request, int status, String origin) throws IOException {
        request.getResponseHeaders().set("Location", origin + request.getRequestURI());
        request.sendResponseHeaders(status, -1);
        return true;
    }

    private static boolean refuse(HttpExchange request, int status, String retryAfter) throws IOException {
        if (!retryAfter.isEmpty()) {
            request.getResponseHeaders().set("Retry-After", retryAfter);
        }
        request.sendResponseHeaders(status, -1);
        return true;
    }

    private static boolean showsCertificate(HttpExchange request) {
        try {
            return ((HttpsExchange) request).getSSLSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    /** A key for 127.0.0.1. */
    private static KeyStore keys(Path folder) throws Exception {
        Path file = folder.resolve("keys.p12");
        SystemProgram.Result keytool = SystemProgram.of(List.of(
                        Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-alias",
                        "a",
                        "-dname",
                        "CN=test",
                        "-ext",
                        "san=ip:127.0.0.1",
                        "-keystore",
                        file.toString(),
                        "-storepass",
                        PASSWORD))
                .run();
        assertThat(keytool.exitCode()).as(keytool.output()).isZero();
        return KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    }

    /** Trusts the key, and shows it when {@code identifies}. */
    private static SSLContext context(KeyStore keys, boolean identifies) throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("a", keys.getCertificate("a"));
        TrustManagerFactory others = TrustManagerFactory.getInstance("PKIX");
        others.init(trusted);
        KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
        own.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(identifies ? own.getKeyManagers() : new KeyManager[0], others.getTrustManagers(), null);
        return context;
    }
}
