// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

class ConnectTest {
    @Test
    void failureDuringARestoreNamesTheRestore() {
        assertThat(Connect.explanation(database("Restoring", "The backups are being restored."), 2))
                .hasValue(
                        "The database is not ready. The backups are being restored. Run `statemesh databases info shop`.");
    }

    @Test
    void killedClientIsExplained() {
        assertThat(Connect.explanation(database("Ready", ""), 137).orElseThrow())
                .contains("the server was stopped");
    }

    @Test
    void successAndErrorsInStatementsNeedNoExplanation() {
        assertThat(Connect.explanation(database("Unavailable", ""), 0)).isEmpty();
        assertThat(Connect.explanation(database("Ready", ""), 3)).isEmpty();
    }

    private static DatabaseView database(String phase, String message) {
        ObjectNode document = Json.object();
        document.putObject("metadata").put("name", "shop");
        document.putObject("status").put("phase", phase).put("message", message);
        return new DatabaseView(document);
    }
}
