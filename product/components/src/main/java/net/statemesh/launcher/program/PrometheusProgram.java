// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.prometheus.AddressWait;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.supervisor.ComponentSpec;

/** The metrics history: one Prometheus in a local zone, and one on each control machine. */
final class PrometheusProgram implements Program {
    @Override
    public String name() {
        return Prometheus.NAME;
    }

    @Override
    public List<Component> components(Site site) {
        Prometheus prometheus = new Prometheus(site.folder());
        return prometheus.isEnabled()
                ? List.of(new Server(name(), prometheus, site.rootAddress(), List.of(site.rootAddress())))
                : List.of();
    }

    /** It scrapes every possible control address, so a new control machine needs no change on the others. */
    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        Prometheus prometheus = new Prometheus(machine.folder());
        List<String> masters = IntStream.range(0, ControlMember.MAX_MACHINES)
                .mapToObj(index -> machine.addresses().controlAddress(index).toString())
                .toList();
        return prometheus.isEnabled()
                ? List.of(new Server(name(), prometheus, machine.meshAddress(), masters))
                : List.of();
    }

    private record Server(String name, Prometheus prometheus, String address, List<String> masters)
            implements Component, ControlComponent {
        @Override
        public List<ZoneIdentity> identities() {
            return prometheus.withIdentity(address, List.of());
        }

        @Override
        public void writeFiles() throws IOException {
            prometheus.writeFiles(address, masters);
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.ofPackage(name, prometheus.command(address), prometheus.config());
        }

        @Override
        public Service configure() throws IOException {
            writeFiles();
            return Service.of(
                            name,
                            "StateMesh zone: metrics history",
                            AddressWait.before(prometheus.command(address), address))
                    .reading(prometheus.config());
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            return missing();
        }

        @Override
        public Optional<String> missing() {
            return ControlComponent.unlessListening(address, Prometheus.PORT);
        }

        @Override
        public void whenReady() {}
    }
}
