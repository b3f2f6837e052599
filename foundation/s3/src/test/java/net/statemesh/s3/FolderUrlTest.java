// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import static net.statemesh.s3.TestConnection.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FolderUrlTest {
    private static final S3Access VIRTUAL = new S3Access("eu-west-1", "writer", "secret-key", "", "", true);

    @AutoClose
    private final ScriptedStore store = new ScriptedStore();

    private final ReroutedConnection network = new ReroutedConnection(store);

    @BeforeEach
    void defineNames() {
        network.define("store.test", "192.0.2.1");
        network.define("vault.store.test", "192.0.2.2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://store.test/vault",
                "https://store.test/vault/db",
                "https://store.test:9000/vault/Team_A/db-1.2",
                "https://store.test:65535/my.vault/db",
                "https://192.0.2.1/vault/db",
                "https://[2001:db8::1]:9000/vault/db"
            })
    void pathStyleRequestGoesBelowTheUrl(String url) throws IOException {
        network.write(url, ACCESS, false);

        assertThat(network.requested).containsExactly(URI.create(url + "/one"));
    }

    /** The CLI expands {@code s3://} and removes a final slash before a URL reaches this module. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "store.test/vault",
                "s3://vault/db",
                "ftp://store.test/vault",
                "https://store.test",
                "https://store.test/",
                "https://store.test/vault/db/",
                "https://store.test/vault//db",
                "https://store.test/vault/my db",
                " https://store.test/vault",
                "https://store.test/vault\n",
                "https://store.test/vault?versionId=1",
                "https://store.test/vault#db",
                "https://store.test:port/vault",
                "https://writer@store.test/vault",
                "https://[fe80::1%25eth0]/vault"
            })
    void malformedUrlIsRefusedWithTheAcceptedForm(String url) {
        assertThatIOException()
                .isThrownBy(() -> network.write(url, ACCESS, true))
                .withMessageContainingAll("the backup URL is '" + url + "'", "https://HOST/BUCKET/FOLDER");
        assertThat(network.resolved).isEmpty();
    }

    /** The names resolve, as the names of containers with an underscore do. */
    @ParameterizedTest
    @CsvSource({"my_store.test, 9000", "store-.test, 9000", "store.test, 65536"})
    void invalidHostOrPortIsRefusedBeforeAnyRequest(String host, int port) {
        network.define(host, "192.0.2.1");

        assertThatIOException()
                .isThrownBy(() -> network.write("https://" + host + ":" + port + "/vault", ACCESS, false))
                .withMessageContainingAll("the backup URL", host + ":" + port, "65535");
        assertThat(network.requested).isEmpty();
    }

    @Test
    void virtualHostedRequestGoesToTheHostThatWasChecked() throws IOException {
        network.write("https://store.test:9000/vault/db", VIRTUAL, false);

        assertThat(network.requested).containsExactly(URI.create("https://vault.store.test:9000/db/one"));
        assertThat(network.resolved).containsOnly("vault.store.test");
    }

    @Test
    void virtualHostWithAPrivateAddressIsRefused() {
        network.define("vault.store.test", "10.0.0.1");

        assertThatIOException()
                .isThrownBy(() -> network.write("https://store.test/vault/db", VIRTUAL, false))
                .withMessageContaining("vault.store.test has a private");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "192.0.2.1/vault",
                "[2001:db8::1]/vault",
                "store.test/my.vault",
                "store.test/Vault",
                "store.test/my_vault",
                "store.test/ab",
                "store.test/vault-"
            })
    void virtualHostingIsRefusedWhereTheBucketCannotBePartOfTheHostName(String location) {
        assertThatIOException()
                .isThrownBy(() -> network.write("https://" + location, VIRTUAL, false))
                .withMessageContaining("use --addressing-style path");
    }
}
