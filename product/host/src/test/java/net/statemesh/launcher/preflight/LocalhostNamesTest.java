// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LocalhostNamesTest {
    private static final List<String> PLAIN_SWITCH = List.of("passwd: files myhostname", "hosts:          files dns");
    private static final List<String> OUTSIDE = List.of("search example.org", "nameserver 192.0.2.1");

    @Test
    void plainDebianDoesNotKnowThem() {
        assertThat(LocalhostNames.areKnown(PLAIN_SWITCH, OUTSIDE)).isFalse();
        assertThat(LocalhostNames.areKnown(List.of(), List.of())).isFalse();
        assertThat(LocalhostNames.areKnown(List.of("#hosts: files myhostname"), OUTSIDE))
                .isFalse();
    }

    @Test
    void eitherOfSystemdsNameServicesKnowsThem() {
        assertThat(LocalhostNames.areKnown(List.of("hosts: files dns myhostname"), OUTSIDE))
                .isTrue();
        assertThat(LocalhostNames.areKnown(List.of("hosts: files resolve [!UNAVAIL=return] dns"), OUTSIDE))
                .isTrue();
        assertThat(LocalhostNames.areKnown(PLAIN_SWITCH, List.of("nameserver 127.0.0.53")))
                .isTrue();
    }
}
