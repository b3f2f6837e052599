// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AttesterConfigTest {
    private static final String VALID = """
            {"route": "route.json", "folder": "data", "listen": "127.0.0.1:10295", "keys": {"attester": "a.key"},
             "home": {"urls": ["http://a.example", "http://b.example"], "maxLogBlocks": 10, "requestsPerSecond": 5},
             "foreign": {"urls": ["https://c.example/SECRET", "https://d.example/2"], "maxLogBlocks": 20, "requestsPerSecond": 5}}
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "d.example|C.example|different servers",
                "https://c|wss://c|foreign: urls",
                ": 20|: 0|at least 1",
                ": 20|: 1.5|foreign.maxLogBlocks",
                "attester|atester|one or more of",
                "a.key|a.key\", \"guardian\": \"g.key|must not hold both",
                "folder|directory|folder",
                "127.0.0.1:10295|10295|listen"
            })
    void aMistakeIsNamedWithoutTheProvidersKey(String original, String mistake, String reason, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("attester.json"), VALID);
        assertThat(AttesterConfig.read(file).toString()).doesNotContain("SECRET");
        Files.writeString(file, VALID.replace(original, mistake));
        assertThatThrownBy(() -> AttesterConfig.read(file))
                .hasMessageContaining(reason)
                .hasMessageNotContaining("SECRET");
    }

    @Test
    void requestsAreSpacedAndIdleTimeAllowsNoBurst() {
        ProviderRpc provider = new ProviderRpc("http://a.example", 10);
        long later = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        assertThat(Stream.generate(() -> provider.reserve(later)).limit(3))
                .containsExactly(0L, 100_000_000L, 200_000_000L);
    }
}
