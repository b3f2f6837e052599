// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.prometheus.AddressWait;
import net.statemesh.launcher.prometheus.AlertTiming;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.role.Role;

/** One Prometheus in a local zone, and one on each control machine, where it also raises alerts. */
final class PrometheusProgram implements Program {
    @Override
    public String name() {
        return Prometheus.NAME;
    }

    @Override
    public Map<String, Role> roles() {
        return Map.of(ZoneAlerts.NAME, new Role(Set.of("--data"), Set.of(), "--data DIR", ZoneAlerts::run));
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.Control control) || !new Prometheus(control.folder()).isEnabled()) {
            return List.of();
        }
        Prometheus prometheus = new Prometheus(control.folder());
        String address = control.internalAddress();
        if (!(place instanceof Placement.OnControlMachine(ControlMachine machine))) {
            return List.of(server(prometheus, address, prometheus.command(address))
                    .configuredBy(prometheus.config(), () -> prometheus.writeFiles(address, List.of(address)))
                    .readyWhenListening(address, Prometheus.PORT));
        }
        // It scrapes every possible control address, so a new control machine needs no change on the others.
        List<String> masters = IntStream.range(0, ControlMember.MAX_MACHINES)
                .mapToObj(index -> machine.addresses().controlAddress(index).toString())
                .toList();
        AlertTiming timing = AlertTiming.of(machine.settings());
        ProcessDefinition server = server(prometheus, address, AddressWait.before(prometheus.command(address), address))
                .configuredBy(
                        prometheus.config(),
                        () -> prometheus.writeFiles(address, masters, ZoneAlerts.rules(machine), timing))
                .alsoReading(prometheus.rules())
                .readyUnless(prometheus::problem);
        return Stream.concat(
                        Stream.of(server, ZoneAlerts.definition(machine)),
                        ReceiverSync.alertmanager(machine.folder(), timing).stream())
                .toList();
    }

    private ProcessDefinition server(Prometheus prometheus, String address, List<String> command) {
        return ProcessDefinition.of(name(), () -> Service.of(name(), "StateMesh zone: metrics history", command))
                .identities(prometheus.withIdentity(address, List.of()));
    }
}
