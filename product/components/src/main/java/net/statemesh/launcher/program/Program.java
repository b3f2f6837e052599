// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.ZoneSettings;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.role.Role;

/**
 * A program that zones run. Its class says all that {@code run}, {@code up}, {@code down}, {@code status}, {@code logs}, {@code doctor}, the
 * renewal of certificates, {@code zone install} and the Helm chart know of it; {@link Programs} lists the classes.
 */
public interface Program {
    /** As {@code run}, {@code logs} and {@code status} call it. */
    String name();

    /** Whether each node has one, with the node's name behind its own: {@code agent-node-1}. */
    default boolean isOnNodes() {
        return false;
    }

    /** Whether a zone may have several, with a number behind the name: {@code validator-1}. */
    default boolean isNumbered() {
        return false;
    }

    /** Whether workloads need it. {@code up} waits for the others last, and only warns if they fail. */
    default boolean isEssential() {
        return true;
    }

    /** Defines its processes in one place, in the order in which they start. It returns none for a place where it does not run. */
    default List<ProcessDefinition> processes(Placement place) {
        return List.of();
    }

    /** Returns its processes in a local zone. */
    default List<Component> components(Site site) {
        return List.copyOf(LocalComponent.of(this, site));
    }

    /** What {@code up} says once they are ready, if anything; {@code shortened} writes paths as the reader does. */
    default Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return Optional.empty();
    }

    /** What {@code down} does before it ends them; {@code longest} is the patience of whoever typed it. */
    default void beforeEnd(Site site, Duration longest) {}

    /** What {@code run NAME} does; empty for a program that the machine's packages bring. */
    default Optional<Role> role() {
        return Optional.empty();
    }

    /** Returns the prefixes of its loggers. In a shared process, they assign it the lines that threads of libraries write. */
    default List<String> loggers() {
        return List.of();
    }

    /** Returns its roles by name. A program with more than {@link #role} overrides it. */
    default Map<String, Role> roles() {
        return role().map(role -> Map.of(name(), role)).orElse(Map.of());
    }

    /** Returns where its processes in a local zone serve their metrics, by their names. */
    default Map<String, URI> metrics(Site site) {
        Map<String, URI> all = new LinkedHashMap<>();
        LocalComponent.of(this, site)
                .forEach(component -> component.definition().metrics.ifPresent(url -> all.put(component.name(), url)));
        return all;
    }

    /** What brings its pods to somebody's Kubernetes; {@code image} as nodes pull it. */
    default List<HasMetadata> pods(ZoneSettings zone, String image) {
        return List.of();
    }

    /** Returns its services on a control machine of a zone on upstream Kubernetes. */
    default List<ControlComponent> onControlMachine(ControlMachine machine) {
        return processes(new Placement.OnControlMachine(machine)).stream()
                .<ControlComponent>map(HostComponent::new)
                .toList();
    }

    /** Defines its processes on an edge machine, which runs only the programs that override this. */
    default List<ProcessDefinition> onEdgeMachine(EdgeMachine machine) {
        return List.of();
    }

    /** A line of {@code up}. */
    record Progress(String title, String detail) {}
}
