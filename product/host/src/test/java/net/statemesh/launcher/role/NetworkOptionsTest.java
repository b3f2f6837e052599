// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.host.EgressRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NetworkOptionsTest {
    private final Map<String, String> values = new HashMap<>(Map.of(
            "--node",
            "n",
            "--zone",
            "z",
            "--range",
            "10.32.0.0/11",
            "--address",
            "10.32.4.1",
            "--pod-range",
            "10.32.32.0/24",
            "--state",
            "state",
            "--cni",
            "cni"));

    @Test
    void theDefaultsAreStrict() {
        assertThat(NetworkOptions.config(new RoleOptions(values)).egress())
                .isEqualTo(new EgressRules(List.of(), List.of(), false, 200));
    }

    @ParameterizedTest
    @CsvSource({
        "--address,192.168.1.5",
        "--address,10.32.4.0/24",
        "--address,node-1",
        "--pod-range,10.56.0.0/24",
        "--pod-range,10.32.0.0/24",
        "--deny-egress,192.168.1.5/24",
        "--allow-egress,fd00::/8",
        "--allow-smtp,yes",
        "--connection-rate,0",
        "--connection-rate,99999999999"
    })
    void aMistakeIsNamed(String option, String value) {
        values.put(option, value);

        assertThatThrownBy(() -> NetworkOptions.config(new RoleOptions(values)))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(value);
    }
}
