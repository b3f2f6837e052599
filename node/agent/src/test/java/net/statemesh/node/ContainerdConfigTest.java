// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerdConfigTest {
    @Test
    void configKeepsEveryNodeToItsOwnFolders() {
        String toml = config("/z/n", true).render();
        assertThat(toml)
                .contains("root = \"/z/n/root\"")
                .contains("state = \"/z/n/state\"")
                .contains("address = \"/z/n/containerd.sock\"")
                .contains("[plugins.\"io.containerd.internal.v1.opt\"]\n  path = \"/z/n/opt\"")
                .contains("stream_server_address = \"127.0.0.1\"")
                .contains("sandbox_image = \"localhost/pause:1\"")
                .contains("restrict_oom_score_adj = false")
                .contains("SystemdCgroup = false");
    }

    @Test
    void oomScoresAreRestrictedWhereTheProcessMayNotLowerThem() {
        assertThat(config("/z", false).render()).contains("restrict_oom_score_adj = true");
        assertThat(Privileges.maySetResources(List.of("Name:\tx", "CapBnd:\t000001fffeffffff")))
                .isFalse();
        assertThat(Privileges.maySetResources(List.of("CapBnd:\t000001ffffffffff")))
                .isTrue();
        assertThat(Privileges.maySetResources(List.of())).isFalse();
    }

    /** As in containerd's own settings since 2.0. */
    @Test
    void ordinaryUsersMayPingAndListenOnLowPorts() {
        assertThat(config("/z", true).render())
                .contains("enable_unprivileged_ports = true")
                .contains("enable_unprivileged_icmp = true");
    }

    @Test
    void pathsThatNeedItAreEscaped() {
        assertThat(config("/a \"b\"\\c", true).render()).contains("root = \"/a \\\"b\\\"\\\\c/root\"");
    }

    @Test
    void registryIsReachedByMutualTls() {
        RegistryHosts hosts =
                new RegistryHosts("10.64.0.1:5000", Path.of("/p/ca.crt"), Path.of("/p/n.crt"), Path.of("/p/n.key"));
        assertThat(hosts.directory(Path.of("/certs.d"))).isEqualTo(Path.of("/certs.d/10.64.0.1:5000"));
        assertThat(hosts.render()).isEqualTo("""
                        server = "https://10.64.0.1:5000"
                        capabilities = ["pull", "resolve"]
                        ca = "/p/ca.crt"
                        client = [["/p/n.crt", "/p/n.key"]]

                        [host]
                        """);
    }

    @Test
    void configurationThatMakesNoSenseNamesTheField(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("agent.json");
        Files.writeString(file, "{\"nodeName\": \"n\"}");
        assertThatThrownBy(() -> AgentConfig.read(file))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining("zone");
        Files.writeString(file, "{\"nodeName\": ");
        assertThatThrownBy(() -> AgentConfig.read(file))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(file.toString());
    }

    @ParameterizedTest
    @CsvSource({
        "10.64.192.0/24, outside of 10.64.192.0/18",
        "10.64.300.0/24, such as 10.64.1.0/24",
        "10.64.1.7, such as 10.64.1.0/24"
    })
    void rangeInWhichPodsCannotLiveIsRefused(String podCidr, String accepted, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("agent.json"), """
                {"nodeName": "n", "zone": "z", "kubeconfig": "k", "containerdSocket": "s", "address": "10.64.0.11", "podCidr": "%s",
                 "stateDirectory": "d", "certificate": "c", "key": "k", "clientCa": "a", "cniConfDirectory": "c", "cgroupParent": "/p"}
                """.formatted(podCidr));
        assertThatThrownBy(() -> AgentConfig.read(file)).hasMessageContainingAll("podCidr = " + podCidr, accepted);
    }

    private static ContainerdConfig config(String base, boolean mayRaiseOomScore) {
        Path folder = Path.of(base);
        return new ContainerdConfig(
                folder.resolve("root"),
                folder.resolve("state"),
                folder.resolve("containerd.sock"),
                folder.resolve("opt"),
                Path.of("/usr/lib/cni"),
                folder.resolve("cni"),
                "localhost/pause:1",
                folder.resolve("certs.d"),
                mayRaiseOomScore,
                false);
    }
}
