// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs root or buildah. */
@Tag("acceptance")
class BuildCachesTest {
    @Test
    void keepsThoseThatWereUsedLastAndLetsNobodyElseIn(@TempDir Path root) throws IOException {
        BuildCaches caches = new BuildCaches(root.resolve("builds"));
        List<Path> files = new ArrayList<>();
        for (int i = 0; i < KeptBuilds.MAX_APPLICATIONS; i++) {
            Path cache = caches.of("web/shop-" + i);
            files.add(Files.createFile(cache.resolve("fetched")));
            Files.setLastModifiedTime(cache, FileTime.fromMillis(1000L * i));
        }
        caches.of("web/shop-0");
        assertThat(caches.of("other/shop-0")).isEmptyDirectory();
        assertThat(files.stream().filter(Files::notExists)).containsExactly(files.get(1));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(caches.root())))
                .isEqualTo("rwx------");
    }
}
