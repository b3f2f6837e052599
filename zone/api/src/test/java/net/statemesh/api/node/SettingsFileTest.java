// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsFileTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                           | must be a JSON object
            {"operator": {},}                            | in line 1
            {"operator": {"disk": "1Gi", "disk": ""}}    | repeats a field
            {"Operator": {"disk": "1Gi"}}                | field 'Operator' is not one of
            {"operator": {"bandwith": "1M"}}             | field 'bandwith' is not one of
            {"operator": {"egress": null}}               | is null, but must be a string
            {"operator": {"egress": "ZONE"}}             | --egress 'ZONE' is not accepted
            {"operator": {"paused-until": "12:00+0100"}} | must be a time such as
            """)
    void damageIsNamedAndTheBackupApplies(String content, String cause, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve(OperatorSettings.FILE), "{\"operator\": {\"bandwidth\": \"8M\"}}");
        SettingsFile.read(file).orElseThrow().backUp();
        Files.writeString(file, content);

        assertThatThrownBy(() -> SettingsFile.readForCommand(file))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(cause);
        assertThat(SettingsFile.lastValid(file)).hasValue(new OperatorSettings(Map.of("bandwidth", "8M")));
    }

    @Test
    void onlyAMachineWithAKubeletCanLoseItsSettings(@TempDir Path folder) throws IOException {
        Path file = folder.resolve(OperatorSettings.FILE);
        assertThat(SettingsFile.lastValid(file)).hasValue(OperatorSettings.NONE);
        Files.createFile(folder.resolve("kubelet.json"));
        assertThat(SettingsFile.lastValid(file)).isEmpty();
    }

    @Test
    void endOfAPauseMayHaveASpaceAndAnOffset(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve(OperatorSettings.FILE),
                "{\"operator\": {\"paused-until\": \"1970-01-01 06:30:00+05:30\"}}");
        assertThat(OperatorSettings.read(file).pauseLeft(Instant.EPOCH)).hasValue(Duration.ofHours(1));
    }
}
