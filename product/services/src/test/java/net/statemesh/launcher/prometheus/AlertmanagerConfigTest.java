// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertmanagerConfigTest {
    @ParameterizedTest
    @CsvSource({
        "smtp.example.test:587,true",
        "localhost.example.test:25,true",
        "smtp.example.test:465,false",
        "localhost:25,false"
    })
    void startTlsIsRequiredUnlessTheServerIsLocalOrBeginsWithTls(String server, boolean isRequired) {
        AlertReceiver.Email email =
                new AlertReceiver.Email(List.of("a@example.test"), "b@example.test", server, "", "");
        assertThat(AlertmanagerConfig.of(new AlertReceiver("1", "", "", email), AlertTiming.DEFAULT))
                .contains("\"require_tls\":" + isRequired);
    }
}
