// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotRunTest {
    private static final String WRAPPED =
            "Internal error occurred: error executing command in container: failed to exec in container: failed to"
                    + " start exec \"0a1b\": OCI runtime exec failed: exec failed: unable to start container process: ";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "exec: \"bash\": executable file not found in $PATH: unknown | 127 | bash",
                "exec: \"/bin/bash\": stat /bin/bash: no such file or directory: unknown | 127 | /bin/bash",
                "exec: \"/etc/passwd\": permission denied: unknown | 126 | /etc/passwd",
                "exec: \"/etc\": is a directory: unknown | 126 | /etc",
                "exec /data/tool: exec format error: unknown | 126 | /data/tool",
                "executable file `bash` not found in $PATH: No such file or directory: unknown | 127 | bash",
            })
    void programsThatCannotBeStartedEndAsInAShell(String message, int code, String program) {
        assertThat(NotRun.of(WRAPPED + message)).hasValueSatisfying(notRun -> {
            assertThat(notRun.exitCode()).isEqualTo(code);
            assertThat(notRun.sentence())
                    .contains("'" + program + "'")
                    .doesNotContain("OCI", "unknown")
                    .endsWith("\n");
        });
    }

    @Test
    void otherTroubleIsNoAnswerOfTheProgram() {
        assertThat(NotRun.of("container not found (\"web\")")).isEmpty();
        assertThat(NotRun.of("the connection was cut off")).isEmpty();
    }
}
