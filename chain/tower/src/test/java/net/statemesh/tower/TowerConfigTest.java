// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TowerConfigTest {
    private static final TowerConfig GOOD = new TowerConfig(
            Path.of("/srv/tower"), List.of("http://127.0.0.1:8545"), "eu-1", "box.example", "127.0.0.1:9650");

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void fileAsWindowsSavesItIsRead(String encoding) throws IOException {
        Path file = Files.writeString(
                folder.resolve("tower.json"),
                "\uFEFF" + GOOD.toJson().replace("\n", "\r\n"),
                Charset.forName(encoding));

        assertThat(TowerConfig.read(file)).isEqualTo(GOOD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http://        | ''   | rpc is '[127.0.0.1:8545]'; it must be a list of URLs
            eu-1           | EU 1 | zone is 'EU 1'
            "box.example"  | null | node is missing
            127.0.0.1:9650 | 9650 | statusListen is '9650'
            statusListen   | port | "port"
            """)
    void mistakeIsNamed(String right, String wrong, String message) throws IOException {
        Path file =
                Files.writeString(folder.resolve("tower.json"), GOOD.toJson().replace(right, wrong));

        assertThatThrownBy(() -> TowerConfig.read(file))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(message);
    }
}
