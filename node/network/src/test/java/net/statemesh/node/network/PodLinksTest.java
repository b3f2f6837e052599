// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.datapath.link.NodeLinks;
import net.statemesh.datapath.link.PodAddresses;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program that containerd starts, with the agent behind it, as the CNI specification has it. */
@Tag("acceptance")
class PodLinksTest {
    private static final Ipv4Range RANGE = Ipv4Range.of("10.209.77.0/24");
    private static final String POD = "smplugin";
    private static final String SANDBOX = "0123456789abcdef0123";

    @TempDir
    private Path folder;

    private PodLinks agent;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        run("ip", "netns", "add", POD);
        Path socket = folder.resolve("socket");
        agent = new PodLinks(new NodeLinks(RANGE, 1400), new PodAddresses(folder.resolve("addresses"), RANGE), socket);
        CniConfig.write(folder.resolve("cni"), socket);
    }

    @AfterEach
    void end() throws IOException, InterruptedException {
        agent.close();
        run("ip", "netns", "delete", POD);
        run("ip", "route", "delete", "unreachable", RANGE.toString(), "metric", "4096");
        run("ip", "address", "delete", "10.209.77.1/32", "dev", "lo");
    }

    @Test
    void aPodIsConnectedOnceHoweverOftenItIsAskedFor() throws IOException, InterruptedException {
        JsonNode connected = json(plugin("statemesh", "ADD"));
        assertThat(connected.at("/ips/0/address").asText()).isEqualTo("10.209.77.2/32");
        assertThat(connected.at("/interfaces/1/sandbox").asText()).isEqualTo("/run/netns/" + POD);
        assertThat(json(plugin("statemesh", "ADD"))).isEqualTo(connected);
        assertThat(plugin("statemesh", "CHECK").succeeded()).isTrue();
        assertThatThrownBy(() -> new Socket("10.209.77.2", 1)).as("it is there").hasMessageContaining("refused");
        assertThat(run("ip", "netns", "exec", POD, "ip", "link", "show", "eth0").output())
                .as("no longer than the network between the nodes")
                .contains("mtu 1400");
        assertThatThrownBy(() -> new Socket("10.209.77.9", 1))
                .as("nobody has it")
                .isInstanceOf(NoRouteToHostException.class);
    }

    @Test
    void whatIsGoneIsDisconnectedWithoutComplaint() throws IOException, InterruptedException {
        assertThat(plugin("statemesh", "DEL").succeeded()).isTrue();
        plugin("statemesh", "ADD");
        assertThat(plugin("statemesh", "DEL").succeeded()).isTrue();
        assertThat(plugin("statemesh", "DEL").succeeded()).isTrue();
        assertThat(json(plugin("statemesh", "CHECK")).path("msg").asText()).contains("is gone");
        assertThat(folder.resolve("addresses/10.209.77.2")).doesNotExist();
    }

    /** After the node has lost its power, nobody knows the pod's network any more. */
    @Test
    void anAddressIsFreeAgainWithoutThePodsNetwork() throws IOException, InterruptedException {
        plugin("statemesh", "ADD");
        assertThat(folder.resolve("addresses/10.209.77.2")).exists();
        assertThat(plugin("statemesh", "DEL", "").succeeded()).isTrue();
        assertThat(folder.resolve("addresses/10.209.77.2")).doesNotExist();
    }

    @Test
    void podsReachThemselves() throws IOException, InterruptedException {
        assertThat(plugin("loopback", "ADD").succeeded()).isTrue();
        assertThat(run("ip", "netns", "exec", POD, "ip", "link", "show", "lo").output())
                .contains("LOOPBACK,UP");
    }

    @Test
    void withoutAnAgentItSaysSo() throws IOException, InterruptedException {
        agent.close();
        assertThat(plugin("statemesh", "DEL").succeeded())
                .as("a node is cleared")
                .isTrue();
        SystemProgram.Result asked = plugin("statemesh", "ADD");
        assertThat(asked.exitCode()).isEqualTo(1);
        assertThat(json(asked).path("msg").asText())
                .isEqualTo("the node's agent does not respond at " + folder.resolve("socket"));
    }

    private SystemProgram.Result plugin(String name, String command) throws IOException, InterruptedException {
        return plugin(name, command, "/run/netns/" + POD);
    }

    private SystemProgram.Result plugin(String name, String command, String network)
            throws IOException, InterruptedException {
        ProcessBuilder program = new ProcessBuilder(
                CniConfig.programs(folder.resolve("cni")).resolve(name).toString());
        program.environment()
                .putAll(Map.of(
                        "CNI_COMMAND",
                        command,
                        "CNI_CONTAINERID",
                        SANDBOX,
                        "CNI_NETNS",
                        network,
                        "CNI_IFNAME",
                        "eth0"));
        return SystemProgram.of(program)
                .input("{\"cniVersion\": \"0.4.0\", \"name\": \"statemesh\", \"type\": \"%s\"}".formatted(name))
                .run();
    }

    private static JsonNode json(SystemProgram.Result result) throws IOException {
        return new ObjectMapper().readTree(result.output());
    }

    private static SystemProgram.Result run(String... command) throws IOException, InterruptedException {
        return SystemProgram.of(List.of(command)).run();
    }
}
