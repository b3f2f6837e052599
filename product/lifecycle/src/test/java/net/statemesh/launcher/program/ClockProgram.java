// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.ZoneSettings;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.machine.Parts;

final class ClockProgram implements Program {
    @Override
    public String name() {
        return "clock";
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(Set.of("--listen"), Set.of(), "--listen HOST:PORT", options -> {
            try (RoleLife life = new RoleLife();
                    Parts _ = RolePages.serve(
                            options.address("--listen"),
                            Map.of(
                                    "/time",
                                    () -> Page.verdict(true, Instant.now().toString())))) {
                life.untilSignalled();
            }
        }));
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return List.of(ProcessDefinition.ofRole(
                        place.nameOf(name()), "clock", name(), "--listen", place.internalAddress() + ":10300")
                .sharing(place instanceof Placement.Control ? SharedProcess.CONTROL : SharedProcess.MACHINE)
                .readyWhenListening(place.internalAddress(), 10300));
    }

    @Override
    public List<HasMetadata> pods(ZoneSettings zone, String image) {
        return List.of(Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata: {name: clock, namespace: statemesh-system}
                spec: {containers: [{name: clock, image: "%s", args: [run, clock, --listen, "0.0.0.0:10300"]}]}
                """.formatted(image), Pod.class));
    }
}
