// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EnvironmentTest {
    /** As editors and build servers have them: what moves the cursor would stand in the text. */
    @Test
    void terminalThatCallsItselfDumbGetsPlainLines() {
        assertThat(onTerminal(Map.of("TERM", "dumb")).redrawsProgress()).isFalse();
        assertThat(onTerminal(Map.of("TERM", "dumb")).colours()).isFalse();
        assertThat(onTerminal(Map.of("TERM", "xterm")).redrawsProgress()).isTrue();
        assertThat(onTerminal(Map.of("TERM", "xterm", "NO_COLOR", "1")).colours())
                .isFalse();
    }

    private static Environment onTerminal(Map<String, String> variables) {
        return new Environment(
                variables, Path.of("/"), InputStream.nullInputStream(), System.out, System.err, true, true, true);
    }
}
