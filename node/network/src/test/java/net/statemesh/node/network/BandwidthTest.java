// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.OptionalLong;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.cri.SandboxLink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BandwidthTest {
    private static final String EGRESS = "kubernetes.io/egress-bandwidth";

    @ParameterizedTest
    @CsvSource({"10M, 10000000", "1k, 1000", "1Gi, 1073741824", "2500000, 2500000", "1.5M, 1500000"})
    void ratesAreBitsASecond(String text, long expected) {
        assertThat(Bandwidth.bitsPerSecond(pod(text), EGRESS)).hasValue(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10", "2P", "fast", "10 Mbit", "", "-10M"})
    void whatIsNoRateIsRefusedWithItsNameAndValue(String text) {
        assertThatThrownBy(() -> Bandwidth.bitsPerSecond(pod(text), EGRESS))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(EGRESS + " is '" + text + "'")
                .hasMessageContaining("10M");
    }

    @Test
    void eachEndHoldsBackWhatItsSideSends() {
        SandboxLink link = new SandboxLink("veth1", "02:00:00:00:00:01", "10.64.1.2", "/run/netns/pod");
        assertThat(Bandwidth.commands(OptionalLong.of(10_000_000), OptionalLong.of(100_000_000), link))
                .containsExactly(
                        words(
                                "nsenter --net=/run/netns/pod tc qdisc replace dev eth0 root tbf rate 10000000bit burst 32768 latency 50ms"),
                        words("tc qdisc replace dev veth1 root tbf rate 100000000bit burst 250000 latency 50ms"));
        assertThat(Bandwidth.commands(OptionalLong.empty(), OptionalLong.empty(), link))
                .isEmpty();
    }

    private static List<String> words(String command) {
        return List.of(command.split(" ", -1));
    }

    private static Pod pod(String rate) {
        return new PodBuilder()
                .withNewMetadata()
                .addToAnnotations(EGRESS, rate)
                .endMetadata()
                .build();
    }
}
