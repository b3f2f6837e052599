// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.preflight.RequiredPackage;

/** Adapts a definition to the services of a control machine or an enrolled node. */
record HostComponent(ProcessDefinition definition) implements ControlComponent {
    @Override
    public String name() {
        return definition.name;
    }

    @Override
    public Service configure() throws IOException {
        definition.files.run();
        Service service =
                definition.recipe.service().reading(definition.config.stream().toArray(Path[]::new));
        return definition.sharedProcess.map(process -> process.adopt(service)).orElse(service);
    }

    @Override
    public Optional<String> missing() {
        return definition.missing.apply(null);
    }

    @Override
    public List<ZoneIdentity> identities() {
        return definition.identities;
    }

    @Override
    public List<Port> ports() {
        return definition.ports;
    }

    @Override
    public List<RequiredPackage> packages() {
        return definition.packages;
    }

    @Override
    public List<HasMetadata> manifests() {
        return definition.manifests.get();
    }

    @Override
    public void beforeStart(KubernetesClient administrator) throws IOException {
        definition.beforeStart.run(administrator);
    }

    @Override
    public void whenReady() {
        definition.whenReady.run();
    }

    @Override
    public List<Path> backedUp() {
        return definition.backedUp;
    }
}
