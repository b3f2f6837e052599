// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.cli.ZoneContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SurroundingsTest {
    private static final boolean STARTING = true;

    @TempDir
    Path homes;

    private Path his;
    private Path roots;

    @BeforeEach
    void makeHomes() throws IOException {
        his = Files.createDirectory(homes.resolve("ada"));
        roots = Files.createDirectory(homes.resolve("root"));
    }

    @Test
    void zoneFromWhenOnlyRootHadOneIsStillFound() throws IOException {
        ZoneContext.useZone(roots, Files.createDirectories(roots.resolve(".statemesh/local-1")));
        assertThat(Surroundings.home(his, roots, !STARTING)).isEqualTo(roots);
        assertThat(Surroundings.home(his, roots, STARTING)).isEqualTo(his);
    }

    @Test
    void whoHasAZoneSpeaksToHis() throws IOException {
        ZoneContext.useZone(roots, Files.createDirectories(roots.resolve(".statemesh/local-1")));
        ZoneContext.useZone(his, Files.createDirectories(his.resolve(".statemesh/local-1")));
        assertThat(Surroundings.home(his, roots, !STARTING)).isEqualTo(his);
    }

    @Test
    void whoHasNoHomeFolderGetsNone() throws IOException {
        assertThat(Surroundings.home(homes.resolve("nobody"), roots, STARTING)).isEqualTo(roots);
    }

    @Test
    void zoneThatIsGoneDoesNotCount() throws IOException {
        ZoneContext.useZone(roots, roots.resolve(".statemesh/local-1"));
        assertThat(Surroundings.home(his, roots, !STARTING)).isEqualTo(his);
        Files.writeString(ZoneContext.fileIn(roots), "{ damaged");
        assertThat(Surroundings.home(his, roots, !STARTING)).isEqualTo(his);
    }
}
