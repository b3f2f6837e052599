// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** An enrolled node registers its tower through the mesh, and the master follows the chain's election. */
@Tag("kubernetes")
@Tag("machines")
@Isolated("a tower that is starved of CPU misses its slots")
class KubernetesElectionTest extends ZoneSubjects<EmbeddedZone> {
    @Override
    EmbeddedZone start() {
        return EmbeddedZone.startWith(EmbeddedZone.onKubernetes("--nodes=1", "--bare", "--no-billing"));
    }

    @Test
    void anElectedNodeGetsAnOwnersApplication() {
        ZoneSubject.await()
                .atMost(Duration.ofMinutes(6))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(zone().admin()
                                .kubectl(
                                        "get",
                                        "configmap",
                                        "-n",
                                        "statemesh-system",
                                        "node-set",
                                        "-o",
                                        "jsonpath={.data}")
                                .out())
                        .contains("node-1"));
        ZoneSubject.await()
                .atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(15))
                .untilAsserted(() -> assertThat(zone().admin()
                                .statemesh("towers", "-o", "json")
                                .json()
                                .findValuesAsText("elected"))
                        .containsExactly("true"));

        String url = zone().owner()
                .ok("deploy", "page", "--path", ZoneSubject.site(zone().home().resolve("page"), "elected"))
                .strip();

        assertThat(zone().curl(url, "-f").succeeded()).isEqualTo("elected");
        assertThat(zone().owner().ok("apps", "explain", "page")).contains("TowerHeight");
    }
}
