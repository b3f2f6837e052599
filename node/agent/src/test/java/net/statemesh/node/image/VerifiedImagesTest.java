// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.node.cri.ImageView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VerifiedImagesTest {
    private static final String SHOP = "zone.test/shop/web";
    private static final String THIEF = "zone.test/thief/web";
    private static final String ID = "sha256:1";

    private final List<ImageView> cache = new ArrayList<>(List.of(imageOf(SHOP)));

    @TempDir
    private Path folder;

    @Test
    void upgradeAcceptsTheCacheOnce() throws IOException {
        VerifiedImages.acceptCache(folder);
        assertThat(isVerifiedAfterRestart(SHOP)).isTrue();

        cache.add(imageOf(THIEF));
        VerifiedImages.acceptCache(folder);

        assertThat(isVerifiedAfterRestart(SHOP)).isTrue();
        assertThat(isVerifiedAfterRestart(THIEF)).isFalse();
    }

    @Test
    void missingRecordAcceptsNothing() throws IOException {
        assertThat(isVerifiedAfterRestart(SHOP)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "[]", "{\"version\":1,\"accepts", "{\"version\":2,\"acceptsCache\":true}"})
    void unreadableRecordAcceptsNothingUntilAPullIsVerified(String content) throws IOException {
        Files.writeString(folder.resolve("verified-images.json"), content);
        assertThat(isVerifiedAfterRestart(SHOP)).isFalse();

        new VerifiedImages(folder, () -> cache).add(SHOP, new CachedImage(ID, List.of()));

        assertThat(isVerifiedAfterRestart(SHOP)).isTrue();
    }

    private boolean isVerifiedAfterRestart(String repository) throws IOException {
        return new VerifiedImages(folder, () -> cache).has(repository, ID);
    }

    private static ImageView imageOf(String repository) {
        return new ImageView(ID, List.of(repository + ":latest"), List.of(), 0, "", false, List.of());
    }
}
