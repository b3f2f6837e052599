// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.statemesh.cli.yaml.YamlTree;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the templates' shell scripts against fake programs. It does not run the embedded JavaScript and PHP. */
@NullMarked
class SetupScriptsTest {
    private static final String START = "/command/0";
    private static final String CHECK = "/healthcheck/test";
    private static final String PASSWORD = "generated-secret";
    private static final String IMAGE_PATH = "(?<=[ >])/(?=tmp/|data/|home/|var/|usr/local/lib/|[a-z-]*entrypoint)";
    private static final List<String> PROGRAMS = List.of(
            "apache2-foreground",
            "curl",
            "docker-entrypoint.sh",
            "entrypoint.sh",
            "grep",
            "nc",
            "node",
            "rm",
            "sed",
            "sleep",
            "su",
            "su-exec",
            "touch",
            "wget");

    /** The temporary server blocks on a FIFO, and exits when the script pauses after a failed setup. */
    private static final String FAKE = """
            #!/bin/sh -e
            PATH=$REAL_PATH
            cd "$ROOT"
            call="${0##*/} $*"
            echo "$call" >>arguments
            set_up() { [ "$FAULT" != setup ]; echo setup >>events; }
            case $call in
              grep* | rm* | sed* | touch*) exec "${0##*/}" "$@" ;;
              *index.js | *server.js | *apache2-foreground* | 'docker-entrypoint.sh ')
                if [ "$server__host$UPTIME_KUMA_HOST$HOSTNAME" = 127.0.0.1 ]; then
                  exec 3<>stop
                  echo >listening
                  read -r line <&3
                else
                  echo "$N8N_INSTANCE_OWNER_PASSWORD_HASH" >owner
                  echo public >>events
                fi ;;
              *:18080* | nc*) [ -e connected ] || { read -r line <listening; touch connected; } ;;
              sleep*) echo 1<>stop ;;
              'node --input-type=module') set_up ;;
              'node -p'*) set_up; echo hashed-secret ;;
              'su '*) [ -z "$FAULT" ] || exit 0; set_up; echo 'WordPress is installed.' ;;
              'entrypoint.sh true')
                [ -z "$FAULT" ] || exit 0
                set_up; echo "'installed' => true," >var/www/html/config/config.php ;;
              *rest/settings) [ -n "$FAULT" ] || echo '"showSetupOnFirstLoad":false' ;;
              *'user list'*) echo 'ID Username'; [ ! -e password ] || echo '1 gitea_admin' ;;
              *'user create'*)
                echo "generated random password is 'temporary-secret'"
                set_up; echo temporary-secret >password ;;
              *PATCH*)
                cat >request
                [ "$FAULT" != request ]
                grep -qF "gitea_admin:$(cat password)" request
                grep ^data request | grep -o '[a-z]*-secret' >password
                [ "$FAULT" != response ] ;;
            esac
            """;

    @TempDir
    private Path root;

    @BeforeEach
    void createImage() throws IOException {
        for (String folder :
                List.of("tmp", "data", "home/node/.n8n", "var/www/html/config", "usr/local/lib/node_modules/n8n")) {
            Files.createDirectories(root.resolve(folder));
        }
        Path fake = Files.writeString(root.resolve("fake"), FAKE);
        Files.setPosixFilePermissions(fake, PosixFilePermissions.fromString("rwx------"));
        for (String program : PROGRAMS) {
            Files.createSymbolicLink(root.resolve(program), fake);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ghost", "n8n", "nextcloud", "umami", "uptime-kuma", "wordpress"})
    void publicServerStartsOnlyAfterTheSetup(String template) throws Exception {
        assertThat(run(template, START, "setup")).isNotZero();
        assertThat(root.resolve("events")).isEmptyFile();

        for (int start = 0; start < 2; start++) {
            assertThat(run(template, START, "")).isZero();
            assertThat(root.resolve("events")).hasContent("setup\npublic");
        }
    }

    @Test
    void n8nSetsItsOwnerOnlyUntilOneExists() throws Exception {
        assertThat(run("n8n", CHECK, "setup")).isNotZero();
        assertThat(run("n8n", START, "")).isZero();
        assertThat(root.resolve("owner")).hasContent("hashed-secret");

        assertThat(run("n8n", CHECK, "")).isZero();
        assertThat(run("n8n", START, "")).isZero();
        assertThat(root.resolve("owner")).content().isBlank();
    }

    @ParameterizedTest
    @ValueSource(strings = {"setup", "request", "response"})
    void giteaResumesAFailedSetupAndKeepsAChangedPassword(String fault) throws Exception {
        assertThat(run("gitea", CHECK, fault)).isNotZero();
        assertThat(run("gitea", CHECK, "")).isZero();
        assertThat(root.resolve("password")).hasContent(PASSWORD);
        assertThat(root.resolve("data")).isEmptyDirectory();

        Files.writeString(root.resolve("password"), "changed");
        assertThat(run("gitea", CHECK, "")).isZero();
        assertThat(root.resolve("password")).hasContent("changed");
    }

    /** Runs a script as in a new container, checks the arguments of every program, and returns the exit status. */
    private int run(String template, String pointer, String fault) throws IOException, InterruptedException {
        JsonNode file = YamlTree.parse(TemplateCatalog.builtIn(template), template)
                .getFirst()
                .value();
        JsonNode service = file.path("services").path(Template.INSTANCE);
        String text = service.requiredAt(pointer).asText();
        assertThat(text.replace("$$", "")).as("compose variables").doesNotContain("$");
        String script = text.replace("$$", "$").replaceAll(IMAGE_PATH, "./");
        JsonNode entrypoint = service.path("entrypoint");
        String flags =
                pointer.equals(START) ? entrypoint.path(entrypoint.size() - 1).asText() : "-c";
        String container = """
                rm -f tmp/* connected listening stop; mkfifo listening stop; : >events
                exec env -i ROOT="$PWD" PATH="$PWD" REAL_PATH="$PATH" "$@"
                """;
        Process process = new ProcessBuilder(
                        "sh",
                        "-ec",
                        container,
                        "sh",
                        "HOSTNAME=",
                        "FAULT=" + fault,
                        "ADMIN_PASSWORD=" + PASSWORD,
                        "/bin/sh",
                        flags,
                        script)
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("output").toFile())
                .start();
        try {
            assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        assertThat(root.resolve("arguments")).content().doesNotContain("-secret");
        assertThat(root.resolve("output")).content().doesNotContain("-secret", "not found");
        return process.exitValue();
    }
}
