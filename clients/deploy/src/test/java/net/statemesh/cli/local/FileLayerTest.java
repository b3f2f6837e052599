// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.cli.build.LayerRecipe;
import net.statemesh.cli.compose.Build;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileLayerTest {
    @Test
    void theBuildContextHasTheMountedFilesAndNothingElse(@TempDir Path project) throws IOException {
        Path site = Files.createDirectories(project.resolve("site/css")).getParent();
        Files.writeString(site.resolve("css/a.css"), "style");
        Files.writeString(project.resolve(".env"), "A=hush");
        Path log = Files.writeString(project.resolve("big.log"), "lines");

        Map<String, String> context = FileLayer.build(
                new Build.Layer("web:1", Map.of("/srv/my site", site, "/var/$a.log", log)), FileLayerTest::contents);

        assertThat(context)
                .containsOnlyKeys("Dockerfile", "files/1/css/a.css", "files/2")
                .containsEntry("files/2", "lines");
        assertThat(context.get("Dockerfile").lines())
                .containsExactly(
                        "FROM docker.io/library/web:1",
                        "COPY [\"files/1\",\"/srv/my site\"]",
                        "COPY [\"files/2\",\"/var/\\\\$a.log\"]");
    }

    @ParameterizedTest
    @CsvSource({
        "team/web:1,docker.io/team/web:1",
        "registry.example/web,registry.example/web",
        "localhost/web,localhost/web"
    })
    void imageNamesMeanWhatTheyMeanToCompose(String written, String qualified) {
        assertThat(LayerRecipe.qualified(written)).isEqualTo(qualified);
    }

    private static Map<String, String> contents(Build build) {
        try (Stream<Path> files = Files.walk(build.context())) {
            Map<String, String> contents = new TreeMap<>();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(build.context().relativize(file).toString(), Files.readString(file));
            }
            return contents;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
