// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import net.statemesh.builder.dockerfile.Dockerfile;
import net.statemesh.builder.rootfs.Account;
import net.statemesh.builder.rootfs.RootFolder;
import net.statemesh.builder.rootfs.Trees;
import net.statemesh.builder.rootfs.Unpacker;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.images.LayeredImage;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds without root. Its commands record what they were given, and act on the files from outside. */
class ImageBuildTest {
    @TempDir
    Path folder;

    private final Map<String, LayeredImage> images = new HashMap<>();
    private final List<Commands.Call> calls = new ArrayList<>();
    private Commands commands = (_, _) -> 0;
    private Path context;

    @BeforeEach
    void buildABaseImage() throws IOException {
        context = Files.createDirectory(folder.resolve("context"));
        for (String name : List.of("a.txt", "b.txt", "src/[id].js", "src/deep/c.js")) {
            Files.createDirectories(context.resolve(name).getParent());
            Files.writeString(context.resolve(name), name);
        }
        Files.createSymbolicLink(context.resolve("lib"), Path.of("/image/lib"));
        Files.createSymbolicLink(context.resolve("out"), Files.writeString(folder.resolve("outside"), "of the node"));
        images.put("base", build("""
                FROM scratch
                COPY --chmod=755 a.txt /bin/sh
                COPY <<END /etc/passwd
                app:x:1000:1001::/home/app:/bin/sh
                END
                COPY <<END /etc/group
                audio:x:29:other,app
                END
                WORKDIR /image/lib
                COPY . /
                ENV KEPT=base
                CMD ["base"]
                """, Map.of()));
    }

    @Test
    void copiesFilesFoldersAndPatternsAsDockerDoes() throws IOException {
        SortedMap<String, String> files = files(build("""
                FROM scratch
                WORKDIR /app
                COPY a.txt renamed
                COPY ?.txt missing* many
                COPY src/[id].js .
                COPY src /dev
                COPY --chmod=600 ["b.txt", "with space/"]
                """, Map.of()));

        assertThat(files.keySet().stream().filter(name -> !files.get(name).endsWith("/")))
                .containsExactlyInAnyOrder(
                        "/app/renamed",
                        "/app/many/a.txt",
                        "/app/many/b.txt",
                        "/app/[id].js",
                        "/dev/[id].js",
                        "/dev/deep/c.js",
                        "/app/with space/b.txt");
        assertThat(files).containsEntry("/app/with space/b.txt", "600 b.txt");
    }

    @Test
    void followsLinksInsideTheImageAndNeverOutOfTheContext() throws IOException {
        assertThat(files(build("FROM base\nCOPY a.txt /lib/", Map.of())))
                .containsKey("/image/lib/a.txt")
                .containsEntry("/lib", "-> /image/lib");
        for (String source : List.of("out", "../outside", folder + "/outside")) {
            assertThatThrownBy(() -> build("FROM scratch\nCOPY " + source + " /stolen", Map.of()))
                    .hasMessageContaining("does not exist in the build context");
        }
    }

    @Test
    void addUnpacksOnlyArchives() throws Exception {
        assertThat(SystemProgram.of(List.of("tar", "czf", context + "/src.tgz", "-C", context.toString(), "src"))
                        .run()
                        .succeeded())
                .isTrue();

        assertThat(files(build("FROM scratch\nADD src.tgz a.txt /opt/\nCOPY src.tgz /", Map.of())))
                .containsKeys("/opt/src/deep/c.js", "/opt/a.txt", "/src.tgz");
    }

    @Test
    void commandGetsTheUserFolderAndVariablesButTheImageKeepsNoArgument() throws IOException {
        LayeredImage image = build("""
                ARG GLOBAL=global HIDDEN=hidden
                FROM base
                ARG GLOBAL KEPT=argument TOKEN
                USER app
                RUN make all
                ENTRYPOINT ["serve"]
                EXPOSE 80-81 53/UDP
                """, Map.of("TOKEN", "secret"));

        Commands.Call call = calls.getFirst();
        assertThat(call.command()).containsExactly("/bin/sh", "-c", "make all");
        assertThat(call.user()).isEqualTo(new Account(1000, 1001, List.of(29), "/home/app"));
        assertThat(call.folder()).isEqualTo("/image/lib");
        assertThat(call.environment())
                .containsOnlyKeys("GLOBAL", "KEPT", "TOKEN", "HOME", "PATH")
                .containsAllEntriesOf(Map.of("GLOBAL", "global", "KEPT", "base", "TOKEN", "secret"));
        assertThat(image.config().toString()).doesNotContain("secret", "Cmd");
        assertThat(image.config().at("/config/ExposedPorts").fieldNames())
                .toIterable()
                .containsExactly("80/tcp", "81/tcp", "53/udp");
        assertThat(image.layers())
                .hasSize(2)
                .startsWith(images.get("base").layers().getFirst());
    }

    @Test
    void laterStageGetsOnlyWhatItCopiesAndMountsLeaveNoTrace() throws IOException {
        commands = (call, _) -> {
            Path cached = call.root().resolve("/var/cache/n");
            Files.writeString(cached, Files.exists(cached) ? "again" : "first");
            Files.writeString(
                    call.root().resolve("/result"),
                    Files.readString(cached) + " "
                            + Files.readString(call.root().resolve("/a.txt")));
            return 0;
        };

        SortedMap<String, String> files = files(build("""
                FROM base AS build
                RUN --mount=type=cache,target=/var/cache one
                FROM base
                COPY --from=build /result /copied
                COPY --from=base /b.txt /from-image
                RUN --mount=type=cache,target=/var/cache --mount=source=b.txt,target=/a.txt --mount=type=secret,id=npm two
                """, Map.of()));

        assertThat(files.get("/copied")).endsWith(" first a.txt");
        assertThat(files.get("/result")).endsWith(" again b.txt");
        assertThat(files.get("/a.txt")).endsWith(" a.txt");
        assertThat(files).containsKey("/from-image").doesNotContainKeys("/var", "/.statemesh");
    }

    @Test
    void commandSeesNoEarlierStageNoOtherCacheAndNoCoveredFile() throws IOException {
        List<String> seen = new ArrayList<>();
        commands = (call, _) -> {
            if (calls.size() == 1) {
                Files.writeString(call.root().resolve("/cache/cached"), "");
                Files.writeString(call.root().resolve("/built"), "");
            } else {
                try (Stream<Path> all = Files.walk(call.root().path())) {
                    all.forEach(file -> seen.add(file.getFileName().toString()));
                }
            }
            return 0;
        };

        SortedMap<String, String> files = files(build("""
                FROM base AS build
                RUN --mount=type=cache,target=/cache one
                FROM base
                RUN --mount=type=tmpfs,target=/src two
                COPY --from=build /built /
                """, Map.of()));

        assertThat(seen).contains("a.txt").doesNotContain("built", "cached", "c.js", ".statemesh");
        assertThat(files).containsKeys("/built", "/src/deep/c.js");
    }

    @Test
    void copyKeepsHardLinksAndTheModesOfFoldersBelowItsSource() throws IOException {
        Files.createLink(context.resolve("src/second"), context.resolve("src/deep/c.js"));
        Files.setAttribute(context.resolve("src"), "unix:mode", 0700);
        Files.setAttribute(context.resolve("src/deep"), "unix:mode", 01777);
        RootFolder root = new RootFolder(Files.createDirectory(folder.resolve("linked")));

        Unpacker.image(build("FROM scratch\nCOPY src /one\nFROM scratch\nCOPY --from=0 /one /two", Map.of()), root);

        assertThat(Trees.describe(root)).containsAllEntriesOf(Map.of("/two", "755/", "/two/deep", "1777/"));
        assertThat(Files.isSameFile(root.resolve("/two/second"), root.resolve("/two/deep/c.js")))
                .isTrue();
    }

    @Test
    void copyTreatsLinksAndTheSetUserIdBitAsBuildahDoes() throws IOException {
        Files.createSymbolicLink(context.resolve("src/dangling"), Path.of("../packages/scripts"));
        Files.createSymbolicLink(context.resolve("src/via"), Path.of("/src/deep"));
        Files.createSymbolicLink(context.resolve("src/deep/alias"), Path.of("/src/via/c.js"));

        SortedMap<String, String> files = files(build("""
                FROM scratch AS first
                COPY src /src
                COPY --chmod=4755 a.txt /tool
                FROM scratch
                COPY --from=first /src /modules
                COPY --from=first /src /modules
                COPY --from=first /src/deep /modules/dangling
                COPY --from=first /src/via/alias /followed
                COPY --from=first /tool /
                """, Map.of()));

        assertThat(files)
                .containsKey("/packages/scripts/c.js")
                .containsEntry("/modules/dangling", "-> ../packages/scripts")
                .containsEntry("/tool", "4755 a.txt");
        assertThat(files.get("/followed")).endsWith(" src/deep/c.js");
    }

    @Test
    void triggersOfTheBaseRunOnce() throws IOException {
        LayeredImage image = build("FROM base AS parent\nONBUILD COPY b.txt /triggered\nFROM parent", Map.of());

        assertThat(files(image)).containsKey("/triggered");
        assertThat(image.config().at("/config/OnBuild").isMissingNode()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            RUN fail                                 | failed with exit code 3
            RUN ["missing"]                          | the image has no program 'missing'
            COPY --chown=nobody a.txt /              | the image has no user 'nobody'
            COPY --chmod=u+x a.txt /                 | not an octal mode
            RUN --mount=type=secret,required true    | has no secret to mount
            RUN --mount=target=/ true                | cannot mount at '/'
            EXPOSE 70000                             | is not a port
            ADD https://git.example/a.git /a         | adds a Git repository
            """)
    void failureNamesItsLine(String instruction, String message) {
        commands = (_, _) -> 3;

        assertThatThrownBy(() -> build("FROM base\n" + instruction, Map.of()))
                .hasMessageContainingAll("Line 2 of the Dockerfile", message);
    }

    private LayeredImage build(String text, Map<String, String> arguments) throws IOException {
        Workspace workspace = Workspace.create(
                Files.createTempDirectory(folder, "root"), List.of("/", "/dev", "/dev/pts"), folder.resolve("layers"));
        Commands recorded = (call, lines) -> {
            calls.add(call);
            return commands.run(call, lines);
        };
        ImageBuild.Means means = new ImageBuild.Means(workspace, images::get, recorded, DeployListener.SILENT);
        return new ImageBuild(means, new Dockerfile(text, arguments, "amd64"), context, List.of()).image(null);
    }

    private SortedMap<String, String> files(LayeredImage image) throws IOException {
        RootFolder root = new RootFolder(Files.createTempDirectory(folder, "unpacked"));
        Unpacker.image(image, root);
        return Trees.describe(root);
    }
}
