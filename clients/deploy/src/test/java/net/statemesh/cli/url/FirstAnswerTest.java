// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.url;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FirstAnswerTest {
    @Test
    void aNameThatIsInNoDnsIsNobodysFault() {
        FirstAnswer firstAnswer = new FirstAnswer(Optional.empty(), () -> false, host -> {
            throw new UnknownHostException(host);
        });
        assertThat(firstAnswer.await(URI.create("https://shop-x7k2p.prod.example.net"), Duration.ofDays(1)))
                .isEmpty();
    }
}
