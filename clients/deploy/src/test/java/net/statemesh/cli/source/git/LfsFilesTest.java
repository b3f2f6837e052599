// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.images.Digest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The repository's server redirects downloads to a second server, as hosting services do. */
class LfsFilesTest {
    private static final String CONTENT = "a picture";

    @TempDir
    Path top;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private HttpServer storage;
    private Repository shop;
    private String deployed;
    private Map<String, String> environment = Map.of();
    private volatile int status = 200;
    private volatile String answer = "";
    private volatile String stored = CONTENT;

    @BeforeEach
    void startTheServers() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        storage = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        answer = "'actions': {'download': {'href': '" + url(server) + "/object', 'header': {'Authorization': 'own'}}}";
        server.createContext(
                "/shop.git/info/lfs/objects/batch",
                exchange -> respond(
                        exchange,
                        status,
                        ("{'objects': [{'oid': '" + oid() + "', " + answer + "}]}").replace('\'', '"')));
        server.createContext("/object", exchange -> {
            exchange.getResponseHeaders().set("Location", url(storage) + "/stored?signature=hush");
            respond(exchange, 302, "moved");
        });
        storage.createContext("/stored", exchange -> respond(exchange, 200, stored));
        server.start();
        storage.start();
        deployed = url(server);
        shop = repository(top.resolve("shop"), url(server) + "/shop");
    }

    @AfterEach
    void stopTheServers() {
        server.stop(0);
        storage.stop(0);
    }

    @Test
    void fetchesTrackedFilesOfTheFolderAndSendsCredentialsOnlyToTheirServer() throws IOException {
        Path logo = Files.setAttribute(pointer("web/lögo 1.png", CONTENT.length()), "unix:mode", 0755);
        Path sample = pointer("web/sample.txt", CONTENT.length());
        Path elsewhere = pointer("other/logo.png", CONTENT.length());

        fetch("web");

        assertThat(logo).hasContent(CONTENT).isExecutable();
        assertThat(List.of(sample, elsewhere))
                .allSatisfy(file -> assertThat(file).content().startsWith("version"));
        assertThat(requests).containsExactly("POST Basic bWU6aHVzaA==", "GET own", "GET null");
    }

    @Test
    void submoduleUsesItsOwnServerWithoutTheCredentials() throws Exception {
        storage.createContext("/theme.git/info/lfs/objects/batch", exchange -> respond(exchange, 401, "who?"));
        repository(shop.folder().resolve("theme"), url(storage) + "/theme.git/");
        pointer("theme/logo.png", CONTENT.length());

        assertStops("theme/logo.png", "status 401");
        assertThat(requests).containsExactly("POST null");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            501 |                                                    | a picture        | status 501
            200 | 'error': {'message': 'no object for hush'}         | a picture        | no object for ***
            200 | 'actions': {'download': {'href': 'file:///hush'}}  | a picture        | does not use HTTPS
            200 | <html>                                             | a picture        | is not JSON
            200 |                                                    | a mixture        | does not have the checksum
            200 |                                                    | a larger picture | exceeds
            """)
    void stopsIfTheServerDoesNotSupplyTheFile(int status, String answer, String stored, String cause)
            throws IOException {
        this.status = status;
        this.answer = answer == null ? this.answer : answer;
        this.stored = stored;
        pointer("logo.png", CONTENT.length());

        assertStops("logo.png", cause);
    }

    /** The server acts as the proxy, and as the public repository behind it. */
    @ParameterizedTest
    @CsvSource({"/object, false", "/stored, true"})
    void publicRepositoryCannotNameOrRedirectToAPrivateAddress(String path, boolean isDirect) throws Exception {
        environment = Map.of("http_proxy", url(server), "no_proxy", "127.0.0.1");
        deployed = "http://git.test";
        shop.git("remote", "set-url", "origin", deployed + "/shop");
        answer = "'actions': {'download': {'href': '" + (isDirect ? url(storage) : deployed) + path + "'}}";
        pointer("logo.png", CONTENT.length());

        assertStops("logo.png", "127.0.0.1, but this repository can name only public addresses");
        assertThat(requests).hasSize(isDirect ? 1 : 2).allMatch(request -> request.endsWith("Basic bWU6aHVzaA=="));
    }

    @Test
    void publicRepositoryCannotNameAPrivateServerThroughASubmodule() throws IOException {
        deployed = "https://git.test";
        pointer("logo.png", CONTENT.length());

        assertStops("logo.png", "can name only public addresses");
        assertThat(requests).isEmpty();
    }

    @Test
    void httpsGoesThroughATunnelThatSeesNoCredentials() throws Exception {
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<List<String>> head = new FutureTask<>(() -> {
                try (Socket client = proxy.accept()) {
                    List<String> lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                            .lines()
                            .takeWhile(line -> !line.isEmpty())
                            .toList();
                    client.getOutputStream().write("HTTP/1.1 403 No\r\nContent-Length: 0\r\n\r\n".getBytes(UTF_8));
                    return lines;
                }
            });
            Thread.startVirtualThread(head);
            environment = Map.of("https_proxy", "127.0.0.1:" + proxy.getLocalPort());
            deployed = "https://git.test";
            shop.git("remote", "set-url", "origin", deployed + "/shop");
            pointer("logo.png", CONTENT.length());

            assertStops("logo.png", "403");
            assertThat(head.get())
                    .startsWith("CONNECT git.test:443 HTTP/1.1")
                    .noneMatch(line -> line.contains("Basic"));
        }
    }

    @Test
    void unsupportedProxyIsNeitherBypassedNorShown() throws IOException {
        environment = Map.of("http_proxy", url(storage).replace("//", "//me:other@"));
        pointer("logo.png", CONTENT.length());

        assertStops("logo.png", "[without git-lfs, http_proxy must have the form http://HOST:PORT");
        assertThat(requests).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\r\n", " \n"})
    void fetchesAPointerThatAnEditorHasSaved(String lineEnd) throws IOException {
        Path logo = pointer("logo.png", CONTENT.length());
        Files.writeString(logo, "\uFEFF" + Files.readString(logo).replace("\n", lineEnd));

        fetch("");

        assertThat(logo).hasContent(CONTENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"<<<<<<< HEAD\noid sha256:", "ext-0-zip sha256:00\noid sha256:", "oid sha256:0"})
    void stopsAtAPointerThatItCannotRead(String secondLine) throws IOException {
        Path logo = pointer("logo.png", CONTENT.length());
        Files.writeString(logo, Files.readString(logo).replace("oid sha256:", secondLine));

        assertStops("logo.png", "its pointer is damaged");
    }

    @Test
    void failureSaysThatLfsconfigWasNotRead() throws IOException {
        Files.writeString(shop.folder().resolve(".lfsconfig"), "[lfs]\nurl = " + url(storage) + "\n");
        status = 404;
        pointer("logo.png", CONTENT.length());

        assertStops("logo.png", "status 404; only git-lfs reads the repository's .lfsconfig");
    }

    @Test
    void refusesTooManyBytesBeforeAnyRequest() throws IOException {
        pointer("one.png", 1L << 30);
        pointer("two.png", (1L << 30) + 1);

        assertThatThrownBy(() -> fetch("")).hasMessageContainingAll("Git LFS", "2 GiB");
        assertThat(requests).isEmpty();
    }

    /** Git fails by itself on a machine with git-lfs, because the object does not exist. */
    @Test
    void checkoutNeverLeavesAPointer() throws Exception {
        pointer("logo.png", CONTENT.length());
        shop.commit("index.html", "text");
        Path work = Files.createDirectory(top.resolve("work"));

        assertThatThrownBy(
                        () -> GitCheckout.fetch(GitAddress.parse(shop.folder().toString()), work, List.of()))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.sentence() + e.evidence()).contains("logo.png", "git-lfs"));
    }

    private void assertStops(String file, String cause) {
        assertThatThrownBy(() -> fetch(""))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.sentence() + e.evidence())
                                .contains("keeps '" + file + "' in Git LFS", cause)
                                .doesNotContain("hush"));
    }

    private void fetch(String folder) throws IOException {
        GitAddress address = GitAddress.parse(deployed.replace("//", "//me:hush@") + "/shop");
        LfsNetwork network = new LfsNetwork(
                new ProxyVariables(environment),
                host -> host.endsWith(".test") ? List.of() : List.of(InetAddress.ofLiteral(host)));
        LfsFiles.fetch(address, shop.folder(), shop.folder().resolve(folder), network);
    }

    private static Repository repository(Path folder, String remote) throws Exception {
        Repository repository = Repository.in(folder);
        repository.git("remote", "add", "origin", remote);
        Files.writeString(folder.resolve(".gitattributes"), "*.png filter=lfs -text\n");
        return repository;
    }

    private Path pointer(String name, long sizeBytes) throws IOException {
        Path file = shop.folder().resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(
                file, "version https://git-lfs.github.com/spec/v1\noid sha256:" + oid() + "\nsize " + sizeBytes + "\n");
    }

    private static String oid() {
        MessageDigest sha256 = Digest.sha256();
        sha256.update(CONTENT.getBytes(UTF_8));
        return Digest.finish(sha256).value().substring("sha256:".length());
    }

    private static String url(HttpServer server) {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getRequestBody().readAllBytes();
            requests.add(exchange.getRequestMethod() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] bytes = body.getBytes(UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }
}
