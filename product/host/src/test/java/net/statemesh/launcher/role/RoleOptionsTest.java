// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RoleOptionsTest {
    @ParameterizedTest
    @CsvSource({"10.1.2.3:6441,10.1.2.3", "fd00::1:6441,fd00::1", "[fd00::1]:6441,fd00::1", "localhost:6441,localhost"})
    void addressesComeAsPodsAreToldThem(String text, String host) {
        assertThat(new RoleOptions(Map.of("--status", text)).address("--status"))
                .isEqualTo(new InetSocketAddress(host, 6441));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "6441", ":6441", "host", "host:", "host:0", "host:70000", "udp://host:1"})
    void otherAddressesAreRefused(String text) {
        assertThatThrownBy(() -> new RoleOptions(Map.of("--status", text)).address("--status"))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining("--status '" + text + "'");
    }

    @Test
    void everyOptionIsKnownComesOnceAndHasAValue() {
        Set<String> required = Set.of("--a");
        Set<String> optional = Set.of("--b");
        assertThat(RoleOptions.of(List.of("--b", "2", "--a", "1"), required, optional))
                .contains(new RoleOptions(Map.of("--a", "1", "--b", "2")));
        for (String words : List.of("--b 2", "--a", "--a 1 --c 3", "--a 1 --a 2", "--a 1 --b")) {
            assertThat(RoleOptions.of(List.of(words.split(" ")), required, optional))
                    .as(words)
                    .isEmpty();
        }
    }
}
