// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.ComponentThreads;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.SupervisorConfig;
import net.statemesh.zone.install.ZonePods;

/** Derives each kind of zone from a list of programs, which is in the order of their start. */
record Catalog(List<Program> programs) implements ComponentThreads.Roles {
    List<LocalComponent> inLocalZone(Site site) {
        return programs.stream()
                .flatMap(program -> LocalComponent.of(program, site).stream())
                .toList();
    }

    /** Each shared process precedes its first component. */
    SupervisorConfig supervised(Site site, Launch launch) throws IOException {
        Set<ComponentSpec> specs = new LinkedHashSet<>();
        for (LocalComponent component : inLocalZone(site)) {
            component.sharedProcess(launch, site.folder()).ifPresent(specs::add);
            specs.add(component.spec(launch));
        }
        return new SupervisorConfig(site.folder().root().toString(), List.copyOf(specs));
    }

    /** The mesh starts first, because other components listen on its address. */
    List<List<ControlComponent>> controlStages(ControlMachine machine) {
        List<ControlComponent> mesh = new ArrayList<>();
        List<ControlComponent> others = new ArrayList<>();
        programs.forEach(
                program -> (program instanceof MeshProgram ? mesh : others).addAll(program.onControlMachine(machine)));
        return List.of(mesh, others);
    }

    /** A new grant restarts the components that StateMesh implements, because they read it only when they start. */
    List<Service> configure(Placement.EnrolledNode node, Predicate<ProcessDefinition> isWanted) throws IOException {
        List<Service> services = new ArrayList<>();
        for (Program program : programs) {
            for (ProcessDefinition definition :
                    program.processes(node).stream().filter(isWanted).toList()) {
                Service service = new HostComponent(definition).configure();
                services.add(
                        program.roles().isEmpty()
                                ? service
                                : service.withEnvironment(
                                        "STATEMESH_GRANT", node.state().grant().id()));
            }
        }
        return services;
    }

    List<Service> configureEdge(EdgeMachine machine, boolean startsWithMesh) throws IOException {
        List<Service> services = new ArrayList<>();
        for (Program program : programs) {
            for (ProcessDefinition definition : program.onEdgeMachine(machine)) {
                if (definition.startsWithMesh == startsWithMesh) {
                    services.add(new HostComponent(definition).configure());
                }
            }
        }
        return services;
    }

    List<HasMetadata> pods(ZoneSettings zone, String image) {
        return Stream.concat(
                        Stream.of(ZonePods.priority()),
                        programs.stream().flatMap(program -> program.pods(zone, image).stream()))
                .toList();
    }

    Map<String, Role> roles() {
        Map<String, Role> roles = new TreeMap<>();
        programs.forEach(program -> roles.putAll(program.roles()));
        Stream.of(SharedProcess.values()).forEach(process -> roles.put(process.role(), SharedProcess.role(this)));
        return roles;
    }

    @Override
    public void run(List<String> words) throws Exception {
        prepare(words).call();
    }

    @Override
    public List<String> loggers(String role) {
        return programs.stream()
                .filter(program -> program.roles().containsKey(role))
                .flatMap(program -> program.loggers().stream())
                .toList();
    }

    /** Throws an error that lists all roles, unless the words name one and its options. */
    Callable<Boolean> prepare(List<String> words) {
        Role role = words.isEmpty() ? null : roles().get(words.getFirst());
        RoleOptions options = role == null
                ? null
                : role.options(words.subList(1, words.size())).orElse(null);
        if (role == null || options == null) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION,
                    "'run " + String.join(" ", words) + "' is not accepted.",
                    roles().entrySet().stream()
                            .map(known -> "accepted: run " + known.getKey() + " "
                                    + known.getValue().usage())
                            .toList(),
                    List.of());
        }
        return () -> {
            role.body().run(options);
            return true;
        };
    }
}
