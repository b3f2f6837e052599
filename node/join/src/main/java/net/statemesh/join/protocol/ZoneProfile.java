// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.machine.DnsNames;

/**
 * What a node needs to know about its zone.
 *
 * @param range all addresses of the zone, in CIDR notation
 * @param meshKey the public key that signs the mesh's membership
 * @param registry host and port, as image names have them
 * @param rpc the JSON-RPC URLs of the electing chain; empty if the zone has no elections
 */
public record ZoneProfile(
        String name, String range, String meshKey, List<Control> controlMachines, String registry, List<String> rpc) {
    public static final int ENROLLMENT_PORT = 7443;

    /** A control machine, with its public IP address and its address in the mesh. */
    public record Control(String address, String meshAddress) {
        public Control {
            InetAddress _ = InetAddress.ofLiteral(address);
            InetAddress _ = InetAddress.ofLiteral(meshAddress);
        }

        public URI enrollmentUrl() {
            return ZoneProfile.enrollmentUrl(address);
        }
    }

    /** Checks the name and the registry, which end up in the operator's paths and configuration files. */
    public ZoneProfile {
        if (!DnsNames.isLabel(name)) {
            throw EnrollmentErrors.invalid("the zone name", name, "a DNS label");
        }
        if (!registry.matches("[\\[A-Za-z0-9][-A-Za-z0-9.:\\]]*")) {
            throw EnrollmentErrors.invalid("the zone's registry", registry, "HOST:PORT");
        }
        if (controlMachines.isEmpty()) {
            throw EnrollmentErrors.error(EnrollmentErrors.UNAVAILABLE, "the zone lists no control machine.");
        }
        controlMachines = List.copyOf(controlMachines);
        rpc = List.copyOf(rpc);
    }

    public static URI enrollmentUrl(String address) {
        return URI.create("https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + ENROLLMENT_PORT);
    }

    /** Returns a port of each control machine, inside the mesh. */
    public List<InetSocketAddress> inMesh(int port) {
        return controlMachines.stream()
                .map(control -> new InetSocketAddress(control.meshAddress(), port))
                .toList();
    }

    public ZoneAddresses addresses() {
        return ZoneAddresses.parse("the zone's range", range);
    }
}
