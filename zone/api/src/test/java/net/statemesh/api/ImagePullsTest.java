// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImagePullsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "failed to fetch oauth token: Post \"https://registry.test/token\": net/http: TLS handshake timeout",
                "Back-off pulling image \"shop:2\": ErrImagePull: dial tcp 192.0.2.1:443: i/o timeout",
                "failed to copy: read tcp 192.0.2.2:4000->192.0.2.1:443: read: connection reset by peer",
                "failed to do request: Head \"https://registry.test/v2/shop/manifests/2\": EOF",
                "unexpected status from HEAD request: 503 Service Unavailable",
                "pull QPS exceeded"
            })
    void networkFailuresAndOverloadAreInterruptions(String message) {
        assertThat(ImagePulls.isInterruption(message)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "registry.test/timeout:EOF: not found",
                "unexpected status from HEAD request: 401 Unauthorized",
                "dial tcp 127.0.0.1:9: connect: connection refused",
                "dial tcp: lookup registry.test: no such host",
                "x509: certificate signed by unknown authority",
                "Back-off pulling image \"shop:2\""
            })
    void mistakesAndUnknownCausesAreNot(String message) {
        assertThat(ImagePulls.isInterruption(message)).isFalse();
    }
}
