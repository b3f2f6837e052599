// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.cluster.service.Service;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.preflight.RequiredPackage;

/** The registry of a control machine. Its token service runs in the master of the same machine. */
record ControlRegistry(ControlMachine machine) implements ControlComponent {
    static final String NAME = "registry";

    private static final String PROGRAM = "docker-registry";

    static ZoneIdentity identity(ControlMachine machine) {
        return new ZoneIdentity(
                NAME,
                new Subject("statemesh:registry"),
                Usage.SERVER,
                List.of(),
                List.of(machine.address(), machine.meshAddress()));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ZoneIdentity> identities() {
        return List.of(identity(machine));
    }

    @Override
    public List<Port> ports() {
        return List.of(Port.tcp(ControlMachine.REGISTRY_PORT));
    }

    @Override
    public List<HasMetadata> manifests() {
        return ControlImages.manifests();
    }

    /** The sandbox image is built from catatonit. */
    @Override
    public List<RequiredPackage> packages() {
        return Stream.of(PROGRAM, "catatonit")
                .map(name -> new RequiredPackage(name, List.of(name), List.of()))
                .toList();
    }

    @Override
    public Service configure() throws IOException {
        Path config = machine.home(NAME).resolve("config.yml");
        PrivateFile.write(
                config,
                RegistryProgram.configuration(
                        machine.folder(),
                        ":" + ControlMachine.REGISTRY_PORT,
                        machine.address() + ":" + RegistryTokens.PORT));
        return Service.of(NAME, "StateMesh zone: registry", List.of(PROGRAM, "serve", config.toString()))
                .reading(config)
                .confinedTo(machine.home(NAME));
    }

    @Override
    public Optional<String> missing() {
        return ControlComponent.unlessListening(machine.address(), ControlMachine.REGISTRY_PORT);
    }

    @Override
    public void whenReady() {
        new ZoneImages(machine.folder(), machine.registry()).ensure();
    }
}
