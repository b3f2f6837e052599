// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeployTokenTest {
    private static final DeployToken TOKEN = new DeployToken(
            "ci", "shop", URI.create("https://zone.example"), null, null, null, "2099-01-01T00:00:00Z", "a.b.c");

    /** The second is what remains of a UTF-16 file after a shell has dropped its zero bytes. */
    @ParameterizedTest
    @ValueSource(strings = {"\uFEFF", "\uFFFD\uFFFD", "\u00A0"})
    void tokenIsReadFromAFileThatWasSavedOnWindows(String start) {
        assertThat(DeployToken.read(start + TOKEN.text() + "\r")).isEqualTo(TOKEN);
    }
}
