// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.lab.Grants;
import net.statemesh.mesh.linux.WireGuard;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.path.Topology;
import net.statemesh.mesh.state.Keyring;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ActiveGatewayTest {
    private final Grant first = candidate(1);
    private final Grant second = candidate(2);
    private final Grant operator = Grants.node(3);
    private final ActiveGateway gateway = new ActiveGateway();

    @BeforeEach
    void join() {
        Keyring keys = Grants.keyring();
        Grant self = Grants.node("self", 4, keys.newest());
        gateway.update(Topology.of(
                Grants.config(self, SigningKey.generate().zoneKey(), List.of()),
                new Membership(1, List.of(first, second, operator, self), Membership.EMPTY.revoked()),
                keys));
    }

    @Test
    void theHighestTermWinsUntilItFallsSilent() {
        gateway.announced(first.address().first(), 2, 0);
        gateway.announced(second.address().first(), 3, 0);
        gateway.announced(first.address().first(), 2, 1_000_000);
        assertThat(gateway.current()).contains(second);

        gateway.announced(first.address().first(), 1, 4_000_000);
        assertThat(gateway.current()).contains(first);
    }

    @Test
    void anOperatorsNodeCannotBecomeTheGateway() {
        assertThat(gateway.announced(operator.address().first(), 99, 0)).isFalse();
    }

    @Test
    void aRestartKeepsTheGatewayThatWireGuardHas() {
        WireGuard.PeerSettings any = new WireGuard.PeerSettings(null, Set.of(Ipv4Range.of("0.0.0.0/0")), true);
        gateway.resume(new WireGuard.Device("", 1, Map.of(second.wireGuardKey(), new WireGuard.Session(any, 0, 0))));

        assertThat(gateway.current()).contains(second);
    }

    private static Grant candidate(int number) {
        Grant node = Grants.node(number);
        return new Grant(
                node.id(),
                node.name(),
                "",
                node.wireGuardKey(),
                node.address(),
                null,
                MemberRole.CONTROL,
                new Endpoint("192.0.2." + number, Mesh.DEFAULT_PORT),
                true);
    }
}
