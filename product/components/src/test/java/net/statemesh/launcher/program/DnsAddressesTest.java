// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.List;
import net.statemesh.launcher.process.Command;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("machines")
class DnsAddressesTest {
    /** Runs in the test's namespace, where another DNS server has one of the addresses. */
    public static void main(String[] configured) throws IOException {
        try (DatagramSocket _ = new DatagramSocket(new InetSocketAddress("192.0.2.3", 53))) {
            DnsAddresses.extend(List.of(configured)).forEach(System.out::println);
        }
    }

    @Test
    void dnsUsesEveryFreeExternalAddress() {
        String script = """
                ip link set lo up
                ip link add eth0 up type veth peer name smesh0
                for address in 192.0.2.1/24 192.0.2.3/24 10.19.0.5/16; do ip address add $address dev eth0; done
                ip address add 10.32.0.1/32 dev smesh0
                exec "$0" -cp "$1" "$2" 192.0.2.1:53
                """;

        String output = Command.run(List.of(
                "unshare",
                "--net",
                "sh",
                "-ec",
                script,
                ProcessHandle.current().info().command().orElseThrow(),
                System.getProperty("java.class.path"),
                getClass().getName()));

        assertThat(output.lines().filter(line -> line.endsWith(":53"))).containsExactly("192.0.2.1:53", "10.19.0.5:53");
    }
}
