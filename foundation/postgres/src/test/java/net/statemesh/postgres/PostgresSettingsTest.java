// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresSettingsTest {
    @Test
    void urlIsDecodedAndNeverPrintsItsPassword() {
        DatabaseUrl url =
                DatabaseUrl.parse("file", "\uFEFFpostgres://ada:a+b%40c@db.example.test:5/ledger?sslmode=require\r\n");

        assertThat(url)
                .isEqualTo(
                        new DatabaseUrl("jdbc:postgresql://db.example.test:5/ledger?sslmode=require", "ada", "a+b@c"));
        assertThat(url.toString()).doesNotContain("a+b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "mysql://a:secret@h/d",
                "postgresql://a:secret@h",
                "postgresql://a:secret%@h/d",
                "postgresql://a:secret@x@h/d"
            })
    void malformedUrlIsRefusedWithoutItsPassword(String text) {
        assertThatThrownBy(() -> DatabaseUrl.parse("--option", text))
                .hasMessageContaining("--option")
                .hasMessageNotContaining("secret");
    }

    @Test
    void dataOfAnotherMajorVersionNamesThatVersion(@TempDir Path home) throws IOException {
        PostgresServer server = new PostgresServer(home, 1, "billing");
        Files.writeString(Files.createDirectories(server.data()).resolve("PG_VERSION"), "99\n");

        assertThatThrownBy(server::command)
                .isInstanceOfSatisfying(
                        StateMeshException.class, e -> assertThat(e.next()).contains("apt-get install postgresql-99"));
    }
}
