// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.shared.SharedProcess;
import org.jspecify.annotations.Nullable;

/**
 * Describes one component in one {@link Placement}. Creating a definition changes nothing on the machine, so everything that reads or writes
 * files is given as a function. {@link LocalComponent} and {@link HostComponent} turn it into what each kind of zone starts.
 */
public final class ProcessDefinition {
    /** An action that may be repeated. */
    @FunctionalInterface
    public interface Step {
        void run() throws IOException;
    }

    /** An action that may be repeated, with a client that has all permissions. */
    @FunctionalInterface
    public interface ApiStep {
        void run(KubernetesClient administrator) throws IOException;
    }

    /** Returns the command with its settings for systemd. It is called after the component's files and certificates are written. */
    @FunctionalInterface
    public interface Recipe {
        Service service() throws IOException;
    }

    final String name;
    Recipe recipe;
    Optional<Path> config = Optional.empty();
    Step files = () -> {};
    List<ZoneIdentity> identities = List.of();
    List<Port> ports = List.of();
    List<RequiredPackage> packages = List.of();
    Supplier<List<HasMetadata>> manifests = List::of;
    List<Path> backedUp = List.of();
    Optional<URI> metrics = Optional.empty();
    Function<@Nullable ApiClient, Optional<String>> missing = _ -> Optional.empty();
    ApiStep beforeStart = _ -> {};
    Runnable whenReady = () -> {};
    List<String> needs = List.of();
    List<String> startsAfter = List.of();
    Optional<String> network = Optional.empty();
    Optional<SharedProcess> sharedProcess = Optional.empty();
    boolean startsWithMesh;

    private ProcessDefinition(String name, Recipe recipe) {
        this.name = name;
        this.recipe = recipe;
    }

    /** Defines a component. Its name is that of its log and of its row in {@code status}. */
    public static ProcessDefinition of(String name, Recipe recipe) {
        return new ProcessDefinition(name, recipe);
    }

    /** Defines a component that runs {@code statemesh run ROLE ARGUMENTS}. */
    public static ProcessDefinition ofRole(String name, String description, String role, Object... arguments) {
        return of(
                name,
                () -> Host.product(
                        name,
                        description,
                        role,
                        Stream.of(arguments).map(String::valueOf).toArray(String[]::new)));
    }

    /** Defines a component that runs {@code statemesh run ROLE --config FILE}. */
    public static ProcessDefinition ofConfig(String name, String description, String role, Path file, Step write) {
        return ofRole(name, description, role, "--config", file).configuredBy(file, write);
    }

    /** Sets the step that writes its files. A change of {@code file} restarts the component. */
    public ProcessDefinition configuredBy(Path file, Step write) {
        config = Optional.of(file);
        files = write;
        return this;
    }

    /** Adds settings that apply on control machines and enrolled nodes, such as a priority or confinement. */
    public ProcessDefinition asService(UnaryOperator<Service> change) {
        Recipe before = recipe;
        recipe = () -> change.apply(before.service());
        return this;
    }

    /** Restarts its host service also when this further file changes. */
    ProcessDefinition alsoReading(Path file) {
        Recipe before = recipe;
        recipe = () -> before.service().reading(file);
        return this;
    }

    /** Runs the component as a thread of a process that it shares with the others in its place. */
    public ProcessDefinition sharing(SharedProcess process) {
        sharedProcess = Optional.of(process);
        return this;
    }

    /** Sets the certificates that the zone CA issues for it. Their renewal restarts the component. */
    public ProcessDefinition identities(List<ZoneIdentity> all) {
        identities = all;
        return this;
    }

    /** Sets the ports that must be free on a control machine. */
    public ProcessDefinition ports(Port... all) {
        ports = List.of(all);
        return this;
    }

    /** Sets the packages that a control machine installs for it. */
    public ProcessDefinition packages(RequiredPackage... all) {
        packages = List.of(all);
        return this;
    }

    /** Sets the API objects that are installed with the zone. They must be the same on every control machine. */
    public ProcessDefinition manifests(Supplier<List<HasMetadata>> all) {
        manifests = all;
        return this;
    }

    /** Sets the files and folders that a restore of a control machine needs. */
    public ProcessDefinition backedUp(Path... all) {
        backedUp = List.of(all);
        return this;
    }

    /** Sets the URL that the {@code prometheus.yml} of a local zone lists for it. */
    public ProcessDefinition metricsAt(String url) {
        metrics = Optional.of(URI.create(url));
        return this;
    }

    /** Sets the readiness check, which returns why the component is not ready. */
    public ProcessDefinition readyUnless(Supplier<Optional<String>> problem) {
        missing = _ -> problem.get();
        return this;
    }

    /** Sets a readiness check that asks the API server of a local zone. */
    public ProcessDefinition readyUnlessApi(Function<ApiClient, Optional<String>> problem) {
        missing = api -> problem.apply(Objects.requireNonNull(api));
        return this;
    }

    public ProcessDefinition readyWhenListening(String host, int port) {
        return readyUnless(() -> ControlComponent.unlessListening(host, port));
    }

    /** Sets a step that a control machine runs before it starts the component, once the zone's objects are installed. */
    public ProcessDefinition beforeStart(ApiStep step) {
        beforeStart = step;
        return this;
    }

    public ProcessDefinition whenReady(Runnable step) {
        whenReady = step;
        return this;
    }

    /** In a local zone, delays each start until this Unix socket or {@code HOST:PORT} accepts connections. */
    public ProcessDefinition needs(String address) {
        needs = List.of(address);
        return this;
    }

    /** In a local zone, delays the first start until these addresses accept connections, but for at most a minute. */
    public ProcessDefinition startingAfter(List<String> addresses) {
        startsAfter = addresses;
        return this;
    }

    /** In a local zone, runs the component's own process in this network namespace. */
    public ProcessDefinition inNetwork(String namespace) {
        network = Optional.of(namespace);
        return this;
    }

    /** On an enrolled node, starts the component before the mesh has connected. */
    public ProcessDefinition startingWithMesh() {
        startsWithMesh = true;
        return this;
    }
}
