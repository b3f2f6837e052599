// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class ForwardOnlyResolverTest {
    @Test
    void namesResolveButAddressesGetNoName() throws UnknownHostException {
        assertThat(InetAddress.getAllByName("localhost")).contains(InetAddress.ofLiteral("127.0.0.1"));
        assertThat(InetAddress.ofLiteral("127.0.0.1").getHostName()).isEqualTo("127.0.0.1");
    }
}
