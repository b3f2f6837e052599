// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.cli.build.BuildRequest;
import net.statemesh.cli.build.BuildSettings;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderBuildTest {
    @ParameterizedTest
    @CsvSource({"10.64.0.1:5000/shop/base:1, true", "10.64.0.1:50001/base, false", "debian:13, false"})
    void findsBaseImagesOfTheZone(String base, boolean isOfZone, @TempDir Path top) throws IOException {
        Files.writeString(top.resolve("Dockerfile"), "FROM " + base + "\n");
        LocalFolder folder = LocalFolder.of(top);
        FolderBuild build =
                new FolderBuild(folder, new BuildRequest("shop", "web", folder, BuildSettings.DEFAULT, null));

        assertThat(build.usesImagesOf("10.64.0.1:5000")).isEqualTo(isOfZone);
    }
}
