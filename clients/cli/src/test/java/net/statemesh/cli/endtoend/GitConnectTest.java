// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.source.SourceSpec;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.client.ApiClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class GitConnectTest extends SourcesFixture {
    @BeforeAll
    static void nameARegistry() {
        useRegistry("127.0.0.1:1");
    }

    @Test
    void aLaterCallKeepsTheTriggerAndTheSettings() {
        String url = "https://git.example.com/shop";
        succeed("git", "connect", "shop", url, "--no-build", "--trigger=none", "--release-command=./migrate");
        succeed("git", "connect", "shop", url, "--no-build");

        try (ApiClient api = api()) {
            SourceSpec spec = Sources.spec(new Sources(api, "default").require("shop"));
            assertThat(spec.trigger()).isEqualTo(SourceSpec.Trigger.NONE);
            assertThat(spec.settings().releaseCommand()).isEqualTo("./migrate");
        }
    }

    @Test
    void settingsThatDoNotFitTheRepositoryAreRefusedAtOnce() throws IOException, InterruptedException {
        Path repository = Files.createDirectory(home.resolve("blog"));
        Files.writeString(repository.resolve("Dockerfile"), "FROM scratch\n");
        String commit =
                "git init -q && git add . && git -c user.name=test -c user.email=test@example.com commit -qm first"
                        + " && git update-server-info";
        assertThat(new ProcessBuilder("sh", "-c", commit)
                        .directory(repository.toFile())
                        .start()
                        .waitFor())
                .isZero();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/blog",
                SimpleFileServer.createFileHandler(Files.move(repository.resolve(".git"), home.resolve("served"))));
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/blog";

            assertThat(run("git", "connect", "blog", url, "--no-build", "--start-command=./serve")
                            .err())
                    .contains("cannot be used with 'Dockerfile'");
        } finally {
            server.stop(0);
        }
        try (ApiClient api = api()) {
            assertThat(new Sources(api, "default").find("blog")).isEmpty();
        }
    }
}
