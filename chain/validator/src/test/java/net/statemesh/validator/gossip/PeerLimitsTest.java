// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.validator.gossip.PeerLimits.Connection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerLimitsTest {
    private final List<Connection> open = new ArrayList<>();

    private int admitted(String pattern, boolean isInbound) {
        int before = open.size();
        for (int i = 1; i <= 100; i++) {
            Connection added =
                    new Connection(Origin.of(InetAddress.ofLiteral(pattern.replace("*", "" + i))), isInbound);
            if (PeerLimits.refusal(added, open) == null) {
                open.add(added);
            }
        }
        return open.size() - before;
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.*, 8, 4",
        "::ffff:192.0.2.*, 8, 4",
        "2001:db8:1:*::1, 8, 4",
        "2001:db8:*::1, 64, 16",
        "10.0.0.*, 64, 16",
        "fd00::*, 64, 16"
    })
    void publicSubnetsAreLimitedAndInboundPeersLeaveOutboundConnectionsFree(String pattern, int inbound, int outbound) {
        assertThat(admitted(pattern, true)).isEqualTo(inbound);
        assertThat(admitted(pattern, false)).isEqualTo(outbound);
    }

    @Test
    void fullSubnetDoesNotAffectAnother() {
        admitted("192.0.2.*", true);
        assertThat(admitted("198.51.100.*", true)).isEqualTo(PeerLimits.INBOUND_PER_SUBNET);
    }
}
