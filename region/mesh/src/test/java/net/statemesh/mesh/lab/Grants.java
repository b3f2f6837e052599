// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.lab;

import java.util.List;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.MemberRole;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.membership.ZoneKey;
import net.statemesh.mesh.state.Keyring;
import net.statemesh.mesh.state.MeshConfig;

/** Grants whose addresses follow from a number. */
public final class Grants {
    private static final Ipv4Range MACHINES = Ipv4Range.of("10.32.0.0/19");
    private static final Ipv4Range ZONE = Ipv4Range.of("10.32.0.0/11");
    private static final Ipv4Range FIRST_PODS = Ipv4Range.of("10.33.0.0/24");

    private Grants() {}

    public static Grant node(int number) {
        return node("node-" + number, number, WireGuardSecret.generate().publicKey());
    }

    public static Grant node(String name, int number, WireGuardKey key) {
        return new Grant(
                "id-" + number,
                name,
                "",
                key,
                address(number),
                new Ipv4Range(FIRST_PODS.first() + (number << 8), 24),
                MemberRole.NODE,
                null);
    }

    public static Grant control(String name, int number, WireGuardKey key, Endpoint endpoint) {
        return new Grant("id-" + number, name, "", key, address(number), null, MemberRole.CONTROL, endpoint);
    }

    public static MeshConfig config(Grant grant, ZoneKey key, List<Endpoint> controls) {
        return new MeshConfig(grant.name(), grant.address(), MACHINES, ZONE, key, controls, Mesh.DEFAULT_PORT);
    }

    public static Keyring keyring() {
        return new Keyring(List.of(WireGuardSecret.generate()), 0);
    }

    private static Ipv4Range address(int number) {
        return new Ipv4Range(MACHINES.first() + number, Integer.SIZE);
    }
}
