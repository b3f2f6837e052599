// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.supervisor.Listening;

/** One service of a control machine. Every method can be called repeatedly, and creating the object changes nothing. */
public interface ControlComponent {
    /** Returns the name of its service. */
    String name();

    /** Writes its files and returns its service. Its certificates exist by then, but the API server may be unavailable. */
    Service configure() throws IOException;

    /** Returns why it is not ready, or empty when it is. */
    Optional<String> missing();

    /** Returns the certificates to issue for it. Their renewal restarts the service. */
    default List<ZoneIdentity> identities() {
        return List.of();
    }

    /** Returns the ports that must be free on all addresses before it is installed. */
    default List<Port> ports() {
        return List.of();
    }

    default List<RequiredPackage> packages() {
        return List.of();
    }

    /** Returns the API objects to install with the zone. They must be the same on every control machine. */
    default List<HasMetadata> manifests() {
        return List.of();
    }

    /** Runs after {@link #configure}, once the zone's objects are installed. */
    default void beforeStart(KubernetesClient administrator) throws IOException {}

    default void whenReady() throws IOException {}

    /** Returns the files and folders in the zone folder that a restore of this machine needs. */
    default List<Path> backedUp() {
        return List.of();
    }

    /** Removes what it has published about another control machine. */
    default void forget(KubernetesClient administrator, String machineName) throws IOException {}

    /** Implements {@link #missing} for a component that is ready once it accepts connections. */
    static Optional<String> unlessListening(String host, int port) {
        return Listening.at(host + ":" + port)
                ? Optional.empty()
                : Optional.of("it does not listen on " + host + ":" + port + " yet");
    }
}
