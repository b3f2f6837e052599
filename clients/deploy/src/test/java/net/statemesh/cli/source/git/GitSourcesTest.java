// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.source.folder.FileModes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GitSourcesTest {
    @TempDir
    Path top;

    @ParameterizedTest
    @CsvSource({
        "https://me:hu%2Fsh@git.example:8443/a/shop.git#v1:apps/web, https://git.example:8443/a/shop.git#v1:apps/web, web",
        "https://me@mail.example:hush@git.example/shop/#pkg@1.0, https://git.example/shop/#pkg@1.0, shop",
        "git@git.example:a/shop.git#feature/x, git@git.example:a/shop.git#feature/x, shop",
        "ssh://git@git.example:22/shop#:web/, ssh://git@git.example:22/shop#:web/, web",
        "../shop/.git, ../shop/.git, shop"
    })
    void anAddressIsShownWithoutItsCredentials(String text, String shown, String name) {
        assertThat(GitAddress.parse(text)).hasToString(shown);
        assertThat(GitAddress.parse(text).name()).isEqualTo(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://me:a/hush@git.example/shop",
                "https://me:1/hush@git.example/shop",
                "https://me:1#hush@git.example/shop",
                "https://me:hush%@git.example/shop",
                "https://me:hush%0A@git.example/shop",
                "https://git.example/shop?token=hush",
                "ssh://me:hush@git.example/shop",
                "me:hush@git.example/shop",
                "ext::sh -c hush",
                "--upload-pack=hush",
                "shop#--upload-pack=hush",
                "shop#+hush",
                ""
            })
    void aMalformedAddressIsRefusedWithoutBeingQuoted(String text) {
        assertThatThrownBy(() -> GitAddress.parse(text))
                .hasMessageStartingWith("The repository's address is not valid")
                .hasMessageNotContaining("hush");
    }

    @Test
    void fetchesBranchesTagsCommitsAndFolders() throws Exception {
        Repository shop = Repository.in(top.resolve("shop"));
        String first = shop.commit("web/a", "first");
        shop.git("tag", "v1");
        shop.commit("web/a", "second");
        for (String ref : List.of("v1", first, first.substring(0, 8))) {
            assertThat(fetch(shop.folder() + "#" + ref + ":web").folder().resolve("a"))
                    .hasContent("first");
        }
        Path newest = fetch(shop.folder().toString()).folder();
        assertThat(newest.resolve("web/a")).hasContent("second");
        assertThat(newest.resolve(".git")).doesNotExist();
        assertThatThrownBy(() -> fetch(shop.folder() + "#v2")).hasMessageEndingWith("#v2' cannot be fetched.");
        assertThatThrownBy(() -> fetch(shop.folder() + "#:..")).hasMessageContaining("which the commit does not have");
    }

    @Test
    void credentialsReachTheServerAndNothingElse() throws Exception {
        Repository shop = Repository.in(top.resolve("shop"));
        String commit = shop.commit("a", "text");
        shop.git("update-server-info");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                        "/shop",
                        SimpleFileServer.createFileHandler(
                                Files.move(shop.folder().resolve(".git"), top.resolve("served"))))
                .setAuthenticator(new BasicAuthenticator("git") {
                    @Override
                    public boolean checkCredentials(String user, String password) {
                        return user.equals("me") && password.equals("hush/$+1");
                    }
                });
        server.start();
        try {
            String rest = "@127.0.0.1:" + server.getAddress().getPort() + "/shop";
            GitCheckout checkout = fetch("http://me:hush%2F$+1" + rest);
            assertThat(checkout.commit()).isEqualTo(commit);
            assertThat(checkout.folder().resolveSibling("git/config"))
                    .content()
                    .contains("127.0.0.1")
                    .doesNotContain("hush");
            assertThatThrownBy(() -> fetch("http://" + rest.substring(1))).hasMessageContaining("no token was given");
            for (String wrong : List.of("me:hush", "hush")) {
                assertThatThrownBy(() -> fetch("http://" + wrong + rest))
                        .isInstanceOfSatisfying(
                                StateMeshException.class,
                                e -> assertThat(e.sentence() + e.evidence())
                                        .contains("Authentication failed")
                                        .doesNotContain("hush"));
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void submoduleHasItsFilesAndNoGitFile() throws Exception {
        Repository theme = Repository.in(top.resolve("theme"));
        String pinned = theme.commit("style.css", "pinned");
        theme.commit("style.css", "later");
        Repository shop = Repository.in(top.resolve("shop"));
        shop.git("clone", "--quiet", theme.folder().toString(), "theme");
        new Repository(shop.folder().resolve("theme")).git("checkout", "--quiet", pinned);
        shop.commit(".gitmodules", "[submodule \"theme\"]\npath = theme\nurl = ../theme\n");
        theme.git("update-server-info");
        shop.git("update-server-info");
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        Path served = Files.createDirectory(top.resolve("served"));
        Files.move(shop.folder().resolve(".git"), served.resolve("shop"));
        Files.move(theme.folder().resolve(".git"), served.resolve("theme"));
        server.createContext("/", SimpleFileServer.createFileHandler(served));
        server.start();
        try {
            Path folder = fetch("http://127.0.0.1:" + server.getAddress().getPort() + "/shop#:theme")
                    .folder();

            assertThat(folder.resolve("style.css")).hasContent("pinned");
            assertThat(folder.resolve(".git")).doesNotExist();
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"600, 644", "666, 644", "700, 755", "775, 755"})
    void modesDoNotDependOnTheUmask(String checkedOut, String built) throws IOException {
        Path outside = Files.setAttribute(Files.createFile(top.resolve("outside")), "unix:mode", 0600);
        Path files = Files.setAttribute(Files.createDirectory(top.resolve("files")), "unix:mode", 0700);
        Path file = Files.createFile(files.resolve("file"));
        Files.setAttribute(file, "unix:mode", Integer.parseInt(checkedOut, 8));
        Files.createSymbolicLink(files.resolve("link"), outside);

        GitCheckout.normalize(files);

        assertThat(List.of(FileModes.of(file), FileModes.of(files), FileModes.of(outside)))
                .containsExactly(Integer.parseInt(built, 8), 0755, 0600);
    }

    @Test
    void aPushMovesTheBranchOnlyWhenItsCommitIsDeployed() throws Exception {
        Repository shop = Repository.in(top.resolve("my 'shop'"));
        String first = shop.commit("web/a", "first");
        Path heard = top.resolve("heard");
        PushRemote remote = new PushRemote(shop.folder().resolve("web"));
        remote.add(
                "statemesh", List.of("sh", "-c", "printf '%s\\n' \"$@\" > \"$0\"", heard.toString(), "A=$HOME @HERE@"));
        shop.git("push", "statemesh", "main");
        List<String> arguments = Files.readAllLines(heard);
        assertThat(arguments).startsWith("A=$HOME @HERE@", "--git");
        assertThat(fetch(shop.folder() + "/web/" + arguments.getLast()).folder().resolve("a"))
                .hasContent("first");

        shop.commit("web/a", "second");
        remote.add("statemesh", List.of("false"));
        for (String pushed : List.of("main", "main:other", ":main")) {
            assertThat(shop.attempt("push", "statemesh", pushed).succeeded())
                    .as(pushed)
                    .isFalse();
        }
        assertThat(shop.git("ls-remote", "--heads", "statemesh")).isEqualTo(first + "\trefs/heads/main");
    }

    @Test
    void anotherRemoteOfThatNameIsLeftAlone() throws Exception {
        Repository shop = Repository.in(top.resolve("shop"));
        shop.git("remote", "add", "origin", "../other");
        assertThatThrownBy(() -> new PushRemote(shop.folder()).add("origin", List.of("true")))
                .hasMessageContaining("points elsewhere");
        assertThat(shop.git("remote", "get-url", "origin")).isEqualTo("../other");
    }

    @Test
    void serverThatIsUnavailableIsTriedOnce() throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    try (exchange) {
                        requests.incrementAndGet();
                        exchange.sendResponseHeaders(503, -1);
                    }
                });
        server.start();
        try {
            assertThatThrownBy(() ->
                            fetch("http://127.0.0.1:" + server.getAddress().getPort() + "/shop"))
                    .hasMessageContaining("cannot be fetched");
            assertThat(requests).hasValue(1);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void messagesAreEnglishForAUserWithAnotherLanguage() {
        Map<String, String> variables = new HashMap<>(Map.of("LC_ALL", "C.UTF-8", "LANGUAGE", "de"));
        variables.putAll(GitCheckout.variables(GitAddress.parse("shop"), List.of()));
        Git git = new Git(top, variables, UnaryOperator.identity());

        assertThat(git.attempt("--git-dir=missing", "log").errors()).contains("fatal: not a git repository");
    }

    @ParameterizedTest
    @ValueSource(strings = {"größe", "修正", "#38-fix", "@team/fix", "$(id)"})
    void branchesAndPathsMayHaveUnusualNames(String branch) throws Exception {
        Repository shop = Repository.in(top.resolve("shop"));
        shop.commit("büro/価格", "text");
        shop.git("branch", branch);

        GitCheckout checkout = fetch(shop.folder() + "#" + branch + ":büro");

        assertThat(checkout.folder().resolve("価格")).hasContent("text");
        assertThat(checkout.subject()).isEqualTo("büro/価格");
    }

    private GitCheckout fetch(String address) throws IOException {
        return GitCheckout.fetch(GitAddress.parse(address), Files.createTempDirectory(top, "work"), List.of());
    }
}
