// SPDX-License-Identifier: Apache-2.0
package net.statemesh.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CaBundleTest {
    @TempDir
    private static Path home;

    private static TestCertificates certificates;

    private final TestConnection connection = new TestConnection();

    @BeforeAll
    static void createCertificates() throws Exception {
        certificates = new TestCertificates(home.resolve("keys.p12"));
        certificates.create("ca", "-ext", "bc:c");
        certificates.create("other-ca", "-ext", "bc:c");
        certificates.create("valid", "-signer", "ca", "-ext", "san=ip:127.0.0.1");
        certificates.create("other-host", "-signer", "ca", "-ext", "san=dns:other.test");
        certificates.create(
                "expired", "-signer", "ca", "-ext", "san=ip:127.0.0.1", "-startdate", "-2d", "-validity", "1");
    }

    @Test
    void everyCaOfABundleWithCommentsIsTrusted() throws Exception {
        String ca = "# The CA of the store\n" + certificates.pem("ca");
        String other = "# Another CA\n" + certificates.pem("other-ca");

        try (ScriptedStore store = new ScriptedStore(certificates.server("valid"))) {
            write(store, ca + other);
            write(store, other + ca);

            assertThat(store.requests).hasSize(2);
        }
    }

    @ParameterizedTest
    @CsvSource({"valid, ''", "valid, other-ca", "other-host, ca", "expired, ca"})
    void untrustedStoreReceivesNoRequestAndIsNotRetried(String server, String ca) throws Exception {
        String bundle = ca.isEmpty() ? "" : certificates.pem(ca);

        try (ScriptedStore store = new ScriptedStore(certificates.server(server))) {
            S3Failure failure = catchThrowableOfType(S3Failure.class, () -> write(store, bundle));

            assertThat(failure).hasMessageContainingAll("the TLS certificate of " + store.url(), "--ca-bundle");
            assertThat(failure.isTransient()).isFalse();
            assertThat(store.requests).isEmpty();
            assertThat(connection.pauses).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "/etc/ssl/ca.pem", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"})
    void bundleWithoutACertificateIsRefused(String bundle) {
        try (ScriptedStore store = new ScriptedStore()) {
            assertThatIOException()
                    .isThrownBy(() -> write(store, bundle))
                    .withMessageContainingAll("CA bundle is not valid", "AWS_CA_BUNDLE");
        }
    }

    private void write(ScriptedStore store, String bundle) throws IOException {
        try (S3Folder folder =
                connection.open(store, new S3Access("eu-west-1", "writer", "secret-key", "", bundle, false))) {
            folder.put("one", new byte[1]);
        }
    }
}
