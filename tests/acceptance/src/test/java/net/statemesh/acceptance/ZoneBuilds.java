// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A project's owner who cannot build deploys source code, with the portable CLI and with the console. The tests build on each other. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class ZoneBuilds extends ZoneSubject<EmbeddedZone> {
    private static final String REPOSITORY = "http://git:8080/shop.git";

    private PortableCli cli;
    private String base;

    ZoneBuilds(EmbeddedZone zone) {
        super(zone);
    }

    @BeforeAll
    void installTheCli() throws IOException {
        cli = PortableCli.install(zone.owner());
    }

    /** Its npm is a script, because no test may depend on a public registry. */
    @Test
    @Order(1)
    void firstBuildOfTheZoneMakesABaseImageFromScratch() throws IOException {
        Path folder = folder("base", """
                FROM scratch
                COPY busybox /bin/
                RUN ["/bin/busybox", "--install", "-s", "/bin"]
                RUN mkdir -m 1777 /tmp && mkdir /old && touch /old/file && echo root:x:0:0::/root:/bin/sh > /etc/passwd
                COPY --chmod=755 <<'END' /bin/npm
                #!/bin/sh
                touch /tmp/cache/npm
                [ "$1" != run ] || { mkdir dist && echo "built by $(id -u)" > dist/index.html; }
                END
                CMD ["sleep", "3600"]
                """);
        Files.copy(Path.of("/bin/busybox"), folder.resolve("busybox"));

        Shell.Result built = cli.run("deploy", "base", "--path", folder.toString(), "--replicas", "0", "-o", "json");

        assertThat(built.err()).as(built.all()).contains("building in the zone");
        base = built.json().path("image").asText();
        assertThat(base).contains("/default/base@sha256:");
    }

    @Test
    @Order(2)
    void dockerfileWithStagesIsBuiltWithoutPrivilegesOrCredentials() throws IOException {
        Path folder = folder("web", """
                FROM %1$s AS build
                ARG GREETING
                WORKDIR /src
                COPY . .
                RUN echo "$GREETING $(cat grüße.txt) $(ls | wc -l)" > page; sleep 3600 &
                RUN grep -q 'Seccomp:.2' /proc/self/status && grep -q 'NoNewPrivs:.1' /proc/self/status
                RUN test $(( 0x$(grep CapBnd /proc/self/status | cut -f 2) >> 21 & 1 )) = 0
                RUN ! grep -q serviceaccount /proc/self/mountinfo && ! pidof sleep
                RUN test $(stat -c %%a .uploads) = 777 && ln page again

                FROM %1$s
                RUN --mount=type=bind,from=build,source=/src,target=/mounted test -f /mounted/page
                RUN rm -r /old && echo app:x:1000:1000::/:/bin/sh >> /etc/passwd
                RUN find / -xdev -name page -exec rm {} +
                COPY --from=build /src /copied
                RUN test $(stat -c %%h /copied/page) = 2
                USER app
                WORKDIR /www
                COPY --from=build --chown=app /src/page index.html
                RUN id -u >> index.html && echo written > /dev/stderr
                CMD ls -d /old /.statemesh >> index.html; exec httpd -f -p 8080
                """.formatted(base));
        Files.writeString(folder.resolve("grüße.txt"), "world");
        Files.setAttribute(Files.createDirectory(folder.resolve(".uploads")), "unix:mode", 0777);
        Files.writeString(folder.resolve("secret"), "not for the image");
        Files.writeString(folder.resolve(".dockerignore"), "secret\nDockerfile\n");

        Shell.Result built = cli.run(
                "deploy", "web", "--path", folder.toString(), "--port", "8080", "--build-arg", "GREETING=hello");

        assertThat(zone.curl(built.succeeded().strip(), "-f").succeeded()).isEqualTo("hello world 1\n1000\n");
        assertThat(built.err()).contains("    written");
        await().untilAsserted(() -> assertThat(
                        zone.kubectl("get", "jobs,pods", "-l", "app.kubernetes.io/component=build", "-o", "name")
                                .succeeded())
                .isEmpty());
    }

    @Test
    @Order(3)
    void detectedProjectIsBuiltAndServedAsAStaticSite() throws IOException {
        Path folder = Files.createDirectory(zone.home().resolve("pages"));
        Files.writeString(
                folder.resolve("package.json"),
                "{\"scripts\": {\"build\": \"vite build\"}, \"devDependencies\": {\"vite\": \"7\"}}");

        String url = cli.run("deploy", "pages", "--path", folder.toString(), "--build-image", base)
                .succeeded()
                .strip();

        assertThat(zone.curl(url, "-f").succeeded()).isEqualTo("built by 65532\n");
    }

    @Test
    @Order(4)
    void consolePlansBuildsRollsBackAndDeletesAnApplicationFromGit() throws IOException {
        serveRepository();
        String request = "{\"name\": \"shop\", \"git\": \"" + REPOSITORY + "#main\", \"port\": 8080}";

        assertThat(console("plan", request).at("/applications/0/change").asText())
                .isEqualTo("created");
        String url = console("deploy", request).at("/result/applications/0/url").asText();
        assertServes(url, "from git");

        assertThat(zone.statemesh("apps", "info", "shop").succeeded())
                .containsPattern("source +\\Q" + REPOSITORY + "#main\\E +[0-9a-f]{40}");

        console("deploy", "{\"name\": \"shop\", \"secretEnv\": {\"SUFFIX\": \" again\"}}");
        assertServes(url, "from git again");
        operate("rollback", "shop");
        assertServes(url, "from git");
        operate("delete-application", "shop");
        assertThat(zone.kubectl("get", "applications,secrets", "-o", "name").succeeded())
                .doesNotContain("shop");
    }

    @Test
    @Order(5)
    void consoleBuildsTheServiceOfAComposeFile() {
        ObjectNode request = JsonNodeFactory.instance
                .objectNode()
                .put("compose", "services: {front: {build: front, ports: [{target: 8080, app_protocol: http}]}}");
        request.putObject("files")
                .put("front/Dockerfile", "FROM " + base + "\nCOPY index.html /www/\nCMD httpd -f -p 8080 -h /www\n")
                .put("front/index.html", "from compose");

        assertServes(
                console("deploy", request.toString())
                        .at("/result/applications/0/url")
                        .asText(),
                "from compose");
    }

    @Test
    @Order(6)
    void failingStepIsNamedAndDeploysNothing() throws IOException {
        Path folder = folder("broken", "FROM " + base + "\n\nRUN echo no compiler; exit 7\n");

        Shell.Result failed = cli.run("deploy", "broken", "--path", folder.toString());

        assertThat(failed.exitCode()).as(failed.all()).isEqualTo(1);
        assertThat(failed.err())
                .contains("SM-IMAGE-005", "Line 3 of the Dockerfile failed with exit code 7", "no compiler");
        assertThat(zone.kubectl("get", "applications", "-o", "name").succeeded())
                .doesNotContain("broken");
    }

    /** The owner may pull that image, but a build gets tokens only for the project in which it runs. */
    @Test
    @Order(7)
    void buildStaysWithinItsProjectsQuotaAndImages() throws IOException {
        zone.createProject("small", "--cpu", "700m", "--memory", "512Mi");
        String folder = folder("other", "FROM " + base + "\n").toString();

        Shell.Result large = cli.run("deploy", "other", "-p", "small", "--path", folder, "--build-memory", "1Gi");
        Shell.Result fitted = cli.run("deploy", "other", "-p", "small", "--path", folder);

        assertThat(large.err()).contains("SM-SOURCE-012", "quota");
        assertThat(fitted.err()).contains("with 700m CPU and 512Mi of memory", "The build cannot pull the image");
    }

    @Test
    @Order(8)
    void replicaGetsTheQuotaThatItsBuildHasUsedUp() {
        String folder = site(zone.home().resolve("tight"), "it fits");

        Shell.Result deployed =
                cli.run("deploy", "tight", "-p", "small", "--path", folder, "--builder", "zone", "--memory", "400Mi");

        assertServes(deployed.succeeded().strip(), "it fits");
    }

    @Test
    @Order(9)
    void portableCliSaysThatItCannotStartAZone() {
        Shell.Result refused = cli.run("up", "--detach");

        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("the portable CLI does not have it");
    }

    /** Git can fetch from a plain web server, and only pods of the project can resolve this one's name. */
    private void serveRepository() throws IOException {
        Path sources = folder(
                "shop",
                "FROM " + base
                        + "\nCOPY page /\nCMD mkdir /www; echo -n \"$(cat /page)$SUFFIX\" > /www/index.html; exec httpd -f -p 8080 -h /www\n");
        Files.writeString(sources.resolve("page"), "from git");
        String served = site(zone.home().resolve("git"), "repositories");
        String script = """
                cd "$0" && git init -q -b main && git add . && git -c user.name=test -c user.email=test@localhost commit -qm first
                git clone -q --bare --template= . "$1/shop.git" && git -C "$1/shop.git" update-server-info
                """;
        zone.shell().run("sh", "-ec", script, sources.toString(), served).succeeded();
        cli.run("deploy", "git", "--path", served, "--builder", "zone").succeeded();
    }

    /** Returns the last line of the response, which must not be an error. */
    private JsonNode console(String path, String body) {
        String token = zone.kubectl("config", "view", "--raw", "-o", "jsonpath={.users[0].user.token}")
                .succeeded();
        String url = zone.kubectl("get", "application", Zone.EXAMPLE, "-o", "jsonpath={.status.urls[0]}")
                        .succeeded()
                        .replaceFirst("//[^.]+([^/]*).*", "//console$1")
                + "/api/projects/default/" + path;
        String response = zone.curl(
                        url, "--fail-with-body", "--max-time", "400", "--oauth2-bearer", token, "--data-raw", body)
                .succeeded();
        JsonNode last = Shell.json(response.lines().reduce("{}", (_, line) -> line));
        assertThat(last.has("error")).as(response).isFalse();
        return last;
    }

    private void assertServes(String url, String page) {
        await().untilAsserted(() -> assertThat(zone.curl(url, "-f").succeeded()).isEqualTo(page));
    }

    private Path folder(String name, String dockerfile) throws IOException {
        Path folder = Files.createDirectory(zone.home().resolve(name));
        Files.writeString(folder.resolve("Dockerfile"), dockerfile);
        return folder;
    }

    private void operate(String operation, String application) {
        ObjectNode request = JsonNodeFactory.instance.objectNode();
        request.putObject("input").put("name", application);
        request.set(
                "digest",
                console("operations/" + operation + "/plan", request.toString()).get("digest"));
        console("operations/" + operation + "/run", request.toString());
    }
}
