// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import static net.statemesh.postgres.Failures.printed;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** These tests only parse URLs, and open no connection. */
class DatabaseUrlTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "db.test/shop",
                "[2001:db8::1]:5432/shop",
                "a.test:5432,b.test:5433/shop?targetServerType=primary",
                "db.test/shop?sslrootcert=/etc/ca.pem"
            })
    void addressAndOptionsReachTheDriverUnchanged(String address) {
        assertThat(DatabaseUrl.parse("--option", "postgresql://ada%40site:a:b%2F@" + address))
                .isEqualTo(new DatabaseUrl("jdbc:postgresql://" + address, "ada@site", "a:b/"));
    }

    @Test
    void passwordAmongTheOptionsIsNotPrinted() {
        DatabaseUrl url = DatabaseUrl.parse("--option", "postgresql://ada@db.test/shop?password=secret");

        assertThat(url.password()).isEmpty();
        assertThat(url).hasToString("jdbc:postgresql://db.test/shop");
    }

    /** The driver's own error for such a URL would quote it with all its options. */
    @ParameterizedTest
    @ValueSource(
            strings = {"db.test:port/shop?", "db.test:0/shop?", "db.test:65536/shop?", "db.test?sslrootcert=/ca.pem&"})
    void invalidPortOrMissingDatabaseIsRefusedWithoutThePassword(String address) {
        String text = "postgresql://ada@" + address + "password=secret";

        assertThat(printed(PostgresErrors.BAD_URL, () -> DatabaseUrl.parse("--option", text)))
                .contains("--option")
                .doesNotContain("secret");
    }
}
