// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.validator.node.ValidatorNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainRetentionTest {
    @Test
    void onlyANewStoreIsPrunedUnlessItsOwnerAsks(@TempDir Path home) throws IOException {
        Path config = home.resolve("validator.json");
        assertThat(ChainRetention.of(config)).isEqualTo(ChainRetention.NEW_ZONE);

        Files.createDirectory(home.resolve(ValidatorNode.STORE));
        assertThat(ChainRetention.of(config)).isEqualTo(ChainRetention.EVERYTHING);

        Files.writeString(config, "{\"folder\": \"a\", \"network\": \"b\"}");
        assertThat(ChainRetention.of(config)).isEqualTo(ChainRetention.EVERYTHING);

        Files.writeString(config, "{\"folder\": \"a\", \"network\": \"b\", \"statesKept\": 5, \"blocksKept\": 700}");
        assertThat(ChainRetention.of(config)).isEqualTo(new ChainRetention(5, 0, 0, 700));
    }
}
