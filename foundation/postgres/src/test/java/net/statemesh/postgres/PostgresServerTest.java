// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import static net.statemesh.postgres.Failures.printed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("acceptance")
@Timeout(120)
class PostgresServerTest {
    @TempDir
    private static Path home;

    @AutoClose
    private static TestServer postgres;

    @BeforeAll
    static void startServer() throws IOException {
        postgres = new TestServer(home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "wrong-password"})
    void loginNeedsThePassword(String password) {
        DatabaseUrl url = new DatabaseUrl(postgres.url.jdbc(), "shop", password);

        assertThat(printed(PostgresErrors.FAILED, () -> Database.requireUsable(url)))
                .contains("password", "authentication")
                .doesNotContain("wrong-password", postgres.url.password());
    }

    @ParameterizedTest
    @CsvSource({"postgres, shop", "postgres, template1", "shop, template1"})
    void otherUsersAndDatabasesAreRefused(String user, String database) {
        DatabaseUrl url =
                new DatabaseUrl(postgres.url.jdbc().replace("/shop", "/" + database), user, postgres.url.password());

        assertThat(printed(PostgresErrors.FAILED, () -> Database.requireUsable(url)))
                .contains("no pg_hba.conf entry")
                .doesNotContain(url.password());
    }

    @ParameterizedTest
    @ValueSource(strings = {"create role other", "set role postgres", "select pg_read_file('PG_VERSION')"})
    void ownerHasNoAdministrativePrivileges(String statement) {
        assertThat(printed(PostgresErrors.FAILED, () -> postgres.execute(statement)))
                .contains("permission denied");
    }

    @Test
    void serverListensOnlyOnLoopbackAndHasNoUnixSocket() throws IOException {
        assertThat(postgres.column("show listen_addresses")).containsExactly("127.0.0.1");
        // The fifth line of this file is the folder of the Unix socket.
        assertThat(Files.readAllLines(postgres.server.data().resolve("postmaster.pid"))
                        .get(4))
                .isEmpty();
    }

    @Test
    void passwordAndDataAreHiddenFromOtherUsers() throws IOException {
        assertThat(mode(postgres.server.passwordFile())).isEqualTo("rw-------");
        assertThat(mode(postgres.server.data())).isEqualTo("rwx------");
        assertThat(List.of(postgres.server.command(), postgres.server, postgres.url)
                        .toString())
                .doesNotContain(postgres.url.password());
    }

    @Test
    void secondInitializationKeepsThePassword() throws IOException {
        postgres.server.initialize();

        assertThat(postgres.server.url()).isEqualTo(postgres.url);
    }

    /** The reserved word breaks the very statement that holds the password. */
    @Test
    void failedInitializationHidesThePasswordAndCanBeRepeated(@TempDir Path other) throws IOException {
        PostgresServer broken = new PostgresServer(other, FreePorts.one(), "select");

        assertThat(printed(PostgresErrors.NOT_STARTED, broken::initialize))
                .contains("syntax error")
                .doesNotContain(broken.url().password());
        assertThat(broken.data()).doesNotExist();

        try (TestServer repeated = new TestServer(other)) {
            assertThat(repeated.column("select current_user")).containsExactly("shop");
            assertThat(repeated.url.password()).isNotEqualTo(postgres.url.password());
        }
    }

    @Test
    void privateServerIsUsableAndDurable() {
        assertThatCode(() -> Database.requireUsable(postgres.url)).doesNotThrowAnyException();
        assertThatCode(postgres.database::requireDurable).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "synchronous_commit=off, synchronous_commit is off",
        "default_transaction_read_only=on, shop cannot create tables",
        "search_path=absent, shop cannot create tables"
    })
    void unsuitableDatabaseIsRefusedWithoutItsPassword(String setting, String reason) {
        assertThat(printed(PostgresErrors.UNSUITABLE, () -> Database.requireUsable(postgres.urlWith(setting))))
                .contains(reason)
                .doesNotContain(postgres.url.password());
    }

    @Test
    void poolThatMayLoseCommitsIsNotDurable() {
        try (Database lossy = new Database(postgres.urlWith("synchronous_commit=off"))) {
            assertThat(printed(PostgresErrors.UNSUITABLE, lossy::requireDurable))
                    .contains("synchronous_commit is off");
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
