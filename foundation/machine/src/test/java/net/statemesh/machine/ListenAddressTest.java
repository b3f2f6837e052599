// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListenAddressTest {
    @ParameterizedTest
    @CsvSource({"0.0.0.0:0, 0.0.0.0, 0", "127.0.0.1:65535, 127.0.0.1, 65535", "[::1]:8443, ::1, 8443"})
    void parsesLiteralAddresses(String text, String address, int port) {
        InetSocketAddress expected = new InetSocketAddress(InetAddress.ofLiteral(address), port);

        assertThat(ListenAddress.parseLiteral(text)).contains(expected);
        assertThat(ListenAddress.parse(text)).contains(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"localhost:80", "::1:80", "[::1:80", "127.0.0.1]:80", "127.0.0.1", "127.0.0.1:65536", ":80"})
    void rejectsNamesAndMalformedLiterals(String text) {
        assertThat(ListenAddress.parseLiteral(text)).isEmpty();
    }
}
