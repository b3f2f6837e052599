// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.prometheus.AddressWait;
import net.statemesh.launcher.prometheus.Prometheus;

/** The metrics history: one Prometheus in a local zone, and one on each control machine. */
final class PrometheusProgram implements Program {
    @Override
    public String name() {
        return Prometheus.NAME;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.Control control) || !new Prometheus(control.folder()).isEnabled()) {
            return List.of();
        }
        Prometheus prometheus = new Prometheus(control.folder());
        String address = control.internalAddress();
        // It scrapes every possible control address, so a new control machine needs no change on the others.
        List<String> masters = place instanceof Placement.OnControlMachine(ControlMachine machine)
                ? IntStream.range(0, ControlMember.MAX_MACHINES)
                        .mapToObj(index ->
                                machine.addresses().controlAddress(index).toString())
                        .toList()
                : List.of(address);
        return List.of(ProcessDefinition.of(
                        name(),
                        () -> Service.of(
                                name(),
                                "StateMesh zone: metrics history",
                                place instanceof Placement.LocalZone
                                        ? prometheus.command(address)
                                        : AddressWait.before(prometheus.command(address), address)))
                .configuredBy(prometheus.config(), () -> prometheus.writeFiles(address, masters))
                .identities(prometheus.withIdentity(address, List.of()))
                .readyWhenListening(address, Prometheus.PORT));
    }
}
