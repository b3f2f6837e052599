// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deploys the folders of {@code examples/} as their READMEs say. Only the names of their public images are replaced. */
@Tag("acceptance")
@Timeout(900)
class ExamplesTest extends ZoneSubjects<EmbeddedZone> {
    private static final Path ROOT = Path.of(System.getProperty("statemesh.root", "."));
    private static final String STAND_IN = "localhost/stand-in/examples";

    @TempDir
    static Path folder;

    private String image;

    @Override
    EmbeddedZone start() {
        return EmbeddedZone.start();
    }

    @BeforeAll
    void pushStandIn() throws IOException {
        new Shell()
                .run(
                        ROOT.resolve("tests/acceptance/examples-image").toString(),
                        folder.resolve("image").toString())
                .succeeded();
        Path source = Files.createDirectory(folder.resolve("stand-in"));
        Files.writeString(source.resolve("Dockerfile"), "FROM " + STAND_IN + "\n");
        ok("deploy", "stand-in", "--path", source.toString(), "--replicas", "0");
        image = zone().statemesh("apps", "info", "stand-in", "-o", "json")
                .json()
                .findValue("image")
                .asText();
    }

    @Test
    void theManifestServesThePageThatItsInitContainerWrote() throws IOException {
        String url = ok(
                        "deploy",
                        "-f",
                        example("application").resolve("application.yaml").toString())
                .strip();

        assertThat(zone().curl(url, "-f").succeeded()).contains("<h1>Hello from a manifest</h1>");
        ok("apps", "delete", "website", "--yes");
    }

    @Test
    void theStackKeepsItsCountOverARestartOfTheDatabase() throws IOException {
        String url = zone().shell()
                .with("DB_PASSWORD", "only-for-this-test")
                .run(
                        Shell.statemesh(),
                        "deploy",
                        "-f",
                        example("compose-database").toString())
                .succeeded()
                .strip();
        int before = visits(url);

        ok("apps", "restart", "visits-db");

        ZoneSubject.await().untilAsserted(() -> zone().curl(url, "-f").succeeded());
        assertThat(visits(url)).isGreaterThanOrEqualTo(before + 2);
        assertThat(ok("apps", "exec", "visits-web", "--", "id", "-un")).isEqualTo("postgres\n");
        // a run shares the volume with the replica that is writing to it
        assertThat(ok("run", "--app", "visits-db", "--", "ls", "/var/lib/postgresql/data/pgdata"))
                .contains("postmaster.pid");
        ok("apps", "delete", "visits-web", "visits-migrate", "visits-db", "--volumes", "--yes");
    }

    @Test
    void theScheduledJobWritesToItsVolume() throws IOException {
        ok("deploy", "-f", example("scheduled-job").resolve("job.yaml").toString());

        ZoneSubject.await()
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(ok("run", "--app", "journal", "--", "cat", "/data/journal.txt"))
                        .startsWith("entry at "));
        ok("apps", "delete", "journal", "--volumes", "--yes");
    }

    @Test
    void theEchoServersReplyOverTlsAndUdp() throws IOException {
        List<URI> urls = ok(
                        "deploy",
                        "-f",
                        example("tcp-udp").resolve("services.yaml").toString())
                .lines()
                .map(URI::create)
                .toList();

        assertThat(urls).extracting(URI::getScheme).containsExactly("tls", "udp");
        ZoneSubject.await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
            assertThat(Echo.overTls(zone(), urls.getFirst(), "stream")).isEqualTo("stream");
            assertThat(Echo.overUdp(urls.getLast(), "datagram")).isEqualTo("datagram");
        });
        ok("apps", "delete", "echo-tcp", "echo-udp", "--yes");
    }

    private String ok(String... arguments) {
        return zone().statemesh(arguments).succeeded();
    }

    private int visits(String url) {
        return Integer.parseInt(
                zone().curl(url, "-f").succeeded().replace("visits:", "").strip());
    }

    /** A copy of the example that names the stand-in wherever it names an image. */
    private Path example(String name) throws IOException {
        Path source = ROOT.resolve("examples").resolve(name);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Path copy = Files.copy(
                        file,
                        folder.resolve(name).resolve(source.relativize(file)),
                        StandardCopyOption.COPY_ATTRIBUTES);
                if (Files.isRegularFile(copy)) {
                    Files.writeString(
                            copy,
                            Files.readString(copy)
                                    .replaceAll("(?m)^( +image:) \\S+", "$1 " + image)
                                    .replaceAll("(?m)^FROM \\S+", "FROM " + STAND_IN));
                }
            }
        }
        return folder.resolve(name);
    }
}
