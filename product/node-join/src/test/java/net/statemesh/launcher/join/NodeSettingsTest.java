// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import net.statemesh.api.node.OperatorSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeSettingsTest {
    @Test
    void deletedFileKeepsEveryLimitUntilTheOperatorRemovesIt(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("settings.json");
        assertThat(OperatorSettings.read(file)).isEqualTo(OperatorSettings.NONE);
        NodeSettings stored = new NodeSettings("/pods", "", Map.of("--connection-rate", "5"), Map.of("egress", "zone"));
        stored.store(file);

        Files.delete(file);
        assertThat(OperatorSettings.read(file).egressThroughZone()).isTrue();
        assertThat(new NodeSettings("", "", Map.of()).over(file)).isEqualTo(stored);

        new NodeSettings("", "", Map.of(), Map.of("egress", "")).over(file).store(file);
        Files.delete(file);
        assertThat(OperatorSettings.read(file)).isEqualTo(OperatorSettings.NONE);
    }

    @Test
    void changesKeepTheOtherSettingsAndThoseOfAnEarlierRelease(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("settings.json"),
                "{\"cgroupRoot\":\"/pods\",\"binaries\":\"\",\"network\":{\"--allow-smtp\":\"true\"}}");
        NodeRecords.write(file, new NodeSettings("", "", Map.of(), Map.of("egress", "zone", "disk", "9Gi")).over(file));

        assertThat(OperatorSettings.read(file).diskBytes()).hasValue(9L << 30);
        assertThat(new NodeSettings("", "", Map.of(), Map.of("disk", "")).over(file))
                .isEqualTo(new NodeSettings("/pods", "", Map.of("--allow-smtp", "true"), Map.of("egress", "zone")));
    }

    @Test
    void onlyNewLimitsReplaceLostOnes(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("settings.json");
        Files.createFile(folder.resolve("kubelet.json"));

        assertThatThrownBy(() -> new NodeSettings("", "", Map.of()).over(file))
                .hasMessageContaining("and its backup are missing");
        assertThatThrownBy(() -> new NodeSettings("", "", Map.of(), Map.of("paused-until", "")).over(file))
                .hasMessageContaining("and its backup are missing");

        new NodeSettings("", "", Map.of(), Map.of("disk", "9Gi")).over(file).store(file);
        assertThat(OperatorSettings.read(file).values()).isEqualTo(Map.of("disk", "9Gi"));
    }
}
