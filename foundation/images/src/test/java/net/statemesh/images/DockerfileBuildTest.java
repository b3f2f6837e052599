// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dockerfiles of the usual kinds, built by buildah and pushed to docker-registry. Each checks itself, in its last steps. */
@Tag("acceptance")
class DockerfileBuildTest {
    private static final String TOOLS =
            "FROM scratch AS tools\nCOPY busybox /bin/sh\nCOPY busybox /bin/busybox\nENV PATH=/bin\n";

    private static DockerRegistry registry;
    private static String authority;

    @TempDir
    Path folder;

    @BeforeAll
    static void listen(@TempDir Path work) throws IOException, InterruptedException {
        SystemProgram.Result openssl = SystemProgram.of(List.of(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "ec",
                        "-pkeyopt",
                        "ec_paramgen_curve:P-256",
                        "-nodes",
                        "-subj",
                        "/CN=registry",
                        "-addext",
                        "subjectAltName=IP:127.0.0.1",
                        "-keyout",
                        work.resolve("key").toString(),
                        "-out",
                        work.resolve("certificate").toString()))
                .run();
        assertThat(openssl.exitCode()).as(openssl.output()).isZero();
        authority = Files.readString(work.resolve("certificate"));
        registry = new DockerRegistry(
                work,
                "  tls: {certificate: '%s', key: '%s'}".formatted(work.resolve("certificate"), work.resolve("key")));
    }

    @AfterAll
    static void end() throws IOException {
        registry.close();
        Buildah buildah = new Buildah();
        buildah.attempt("rmi", "localhost/statemesh/web/test:latest");
    }

    @BeforeEach
    void addTools() throws IOException {
        Files.copy(Path.of("/bin/busybox"), folder.resolve("busybox"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // several stages, one named by a number
                "FROM tools AS first\nRUN echo made > /made\nFROM tools\nCOPY --from=1 /made /copy\nRUN busybox grep made /copy",
                // what a stage leaves to those built on it
                "FROM tools AS base\nONBUILD COPY colour.txt /\nONBUILD ENV SHAPE=round\nFROM base\nRUN busybox grep blue /colour.txt && [ $SHAPE = round ]",
                // lines that end as on Windows
                "FROM tools\r\nRUN echo one \\\r\n  two > /x\r\nRUN busybox grep 'one two' /x\r\n",
                "FROM tools\nCOPY . /all\nRUN [ -e /all/colour.txt ] && [ ! -e /all/secret.txt ]",
                "FROM tools\nUSER 1000:1000\nRUN [ $(busybox id -u) = 1000 ]",
                "FROM tools\nSHELL [\"/bin/sh\",\"-ec\"]\nHEALTHCHECK CMD true\nENTRYPOINT echo $HOME\nCMD [\"a\"]\nRUN [ a = a ]",
                "FROM tools\nARG VERSION=3\nENV FULL=v$VERSION.1\nLABEL a=b\nWORKDIR /srv/dir\nVOLUME /data\nSTOPSIGNAL SIGINT\nRUN [ $FULL$PWD = v3.1/srv/dir ]"
            })
    void buildsWhatPeopleWrite(String dockerfile) throws IOException {
        Files.writeString(folder.resolve("colour.txt"), "blue");
        Files.writeString(folder.resolve("secret.txt"), "no");
        Files.writeString(folder.resolve(".dockerignore"), "secret*\n");
        assertThat(push(TOOLS + dockerfile).name()).startsWith(registry.hostAndPort() + "/web/test@sha256:");
    }

    @Test
    void readsAMarkOfTheEncodingAndArgumentsBeforeTheFirstStage() throws IOException {
        assertThat(push("\uFEFFARG BASE=scratch\nFROM $BASE\nCOPY busybox /bin/sh\nCMD [\"sh\"]")
                        .warnings())
                .isEmpty();
    }

    @Test
    void anUnchangedFolderIsTheSameImageAndAnotherOneIsNot() throws IOException {
        String dockerfile = TOOLS + "FROM tools\nRUN busybox head -c 9 /dev/urandom > /made\nCOPY colour.txt /";
        Files.writeString(folder.resolve("colour.txt"), "blue");
        String first = push(dockerfile).name();
        assertThat(push(dockerfile).name()).isEqualTo(first);
        Files.writeString(folder.resolve("colour.txt"), "red");
        assertThat(push(dockerfile).name()).isNotEqualTo(first);
    }

    @Test
    void takesAnotherDockerfileAStageAndArguments() throws IOException {
        Files.createDirectory(folder.resolve("docker"));
        Files.writeString(folder.resolve("docker/web.df"), TOOLS + """
                FROM tools AS web
                ARG MOTTO
                ARG TMPDIR
                RUN [ "$MOTTO$TMPDIR" = 'a=b, $c/none' ]
                EXPOSE 81
                FROM tools
                RUN exit 1
                """);
        BuildOptions options =
                new BuildOptions(Path.of("docker/web.df"), "web", Map.of("MOTTO", "a=b, $c", "TMPDIR", "/none"));
        assertThat(DockerfileBuild.build(
                                folder,
                                options,
                                registry.hostAndPort(),
                                "web/test",
                                new DockerfileBuild.Credentials(authority, null, null))
                        .exposedPorts())
                .containsExactly(81);
    }

    @Test
    void keepsTheLastBuildOnly() throws IOException {
        Buildah buildah = new Buildah();
        Path source = Files.createDirectory(folder.resolve("source"));
        List<Integer> images = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Files.writeString(source.resolve("busybox"), "version " + i);
            push(source, TOOLS + "FROM scratch\nCOPY --from=tools /bin/sh /sh");
            images.add(buildah.run("images", "--all", "--quiet").size());
        }
        assertThat(images).allMatch(count -> count <= images.getFirst());
    }

    @Test
    void buildsAtTheSameTimeDoNotDisturbEachOther() throws Exception {
        Files.writeString(folder.resolve("Dockerfile"), "FROM scratch\nCOPY . /\nCMD [\"/busybox\"]");
        List<String> repositories =
                IntStream.range(0, 4).mapToObj(i -> "web/at-once-" + i).toList();
        for (int round = 0; round < 3; round++) {
            Files.writeString(folder.resolve("round"), "round " + round);
            assertThat(repositories.parallelStream()
                            .map(repository -> build(folder, repository).name()))
                    .hasSize(repositories.size());
        }
        Buildah buildah = new Buildah();
        for (String repository : repositories) {
            buildah.attempt("rmi", "localhost/statemesh/" + repository + ":latest");
        }
    }

    @Test
    void aFailureShowsTheStepAndItsLastLinesWhateverBytesTheyHave() {
        assertThatThrownBy(
                        () -> push(TOOLS + "FROM tools\nRUN busybox printf 'main.c: caf\\351 undeclared\\n'; exit 3"))
                .isInstanceOfSatisfying(StateMeshException.class, failure -> {
                    assertThat(failure.code()).isEqualTo(ImageErrors.BUILD_FAILED);
                    assertThat(failure.evidence())
                            .anyMatch(line -> line.contains("STEP") && line.contains("RUN busybox printf"))
                            .anyMatch(line -> line.matches("main.c: caf. undeclared"));
                });
    }

    @Test
    void saysWhichBuildahReadsHereDocuments() {
        assertThatThrownBy(() -> push("FROM scratch\nCOPY <<END /motto\nslow and steady\nEND\nRUN nothing"))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        failure -> assertThat(failure.next().getFirst())
                                .contains(
                                        "here-documents (<<END) need buildah 1.35 or newer",
                                        "this is buildah version"));
    }

    @Test
    void tellsPortsAndWhatIsWorthAWarning() throws IOException {
        Files.writeString(folder.resolve("start.sh"), "#!/bin/sh\r\necho hi\r\n");
        Files.writeString(folder.resolve("unused.sh"), "#!/bin/sh\r\necho hi\r\n");
        DockerfileBuild.Built built =
                push("FROM scratch\nARG VERSION\nCOPY . /\nEXPOSE 9090 8080/tcp 53/udp\nENTRYPOINT [\"/start.sh\"]");
        assertThat(built.exposedPorts()).isEqualTo(List.of(8080, 9090));
        assertThat(built.warnings()).hasSize(1).first().asString().startsWith("'start.sh' cannot be started");
    }

    private DockerfileBuild.Built push(String dockerfile) throws IOException {
        return push(folder, dockerfile);
    }

    private static DockerfileBuild.Built push(Path source, String dockerfile) throws IOException {
        Files.write(source.resolve("Dockerfile"), dockerfile.getBytes(StandardCharsets.UTF_8));
        return build(source, "web/test");
    }

    private static DockerfileBuild.Built build(Path source, String repository) {
        return DockerfileBuild.build(
                source, registry.hostAndPort(), repository, new DockerfileBuild.Credentials(authority, null, null));
    }
}
