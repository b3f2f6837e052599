// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.supervisor.ComponentSpec;

/** Adapts a definition to the supervisor of a local zone. */
record LocalComponent(ProcessDefinition definition, Placement place) implements Component {
    /** Returns a program's components on the zone's host, followed by those on its nodes. */
    static List<LocalComponent> of(Program program, Site site) {
        return Stream.<Placement>concat(
                        Stream.of(new Placement.LocalZone(site)),
                        site.zone().nodes().stream().map(node -> new Placement.LocalNode(site, node)))
                .flatMap(place ->
                        program.processes(place).stream().map(definition -> new LocalComponent(definition, place)))
                .toList();
    }

    @Override
    public String name() {
        return definition.name;
    }

    @Override
    public List<ZoneIdentity> identities() {
        return definition.identities;
    }

    @Override
    public void writeFiles() throws IOException {
        definition.files.run();
    }

    @Override
    public ComponentSpec spec(Launch launch) throws IOException {
        Service service = definition.recipe.service();
        List<String> words = Host.roleWords(service);
        ComponentSpec spec = definition.sharedProcess.isPresent()
                ? launch.sharing(
                        nameOf(definition.sharedProcess.get()), name(), words, definition.config, definition.needs)
                : words.isEmpty()
                        ? placed(launch).ofPackage(name(), service.command(), definition.config.orElseThrow())
                        : placed(launch).ofRole(name(), words, definition.config, definition.needs);
        return spec.startingAfter(definition.startsAfter);
    }

    /** Returns the process that it shares, which finds its components in the supervisor's configuration. */
    Optional<ComponentSpec> sharedProcess(Launch launch, ZoneFolder folder) throws IOException {
        if (definition.sharedProcess.isEmpty()) {
            return Optional.empty();
        }
        SharedProcess process = definition.sharedProcess.get();
        List<String> words =
                List.of(process.role(), "--config", folder.supervisorConfig().toString(), "--name", nameOf(process));
        return Optional.of(placed(launch).ofRole(nameOf(process), words, Optional.empty(), List.of()));
    }

    private String nameOf(SharedProcess process) {
        return place.nameOf(process.role());
    }

    private Launch placed(Launch launch) {
        return place instanceof Placement.LocalNode node
                ? launch.on(node.node())
                : definition.network.map(launch::inNetwork).orElse(launch);
    }

    @Override
    public Optional<String> missing(ApiClient api) {
        return definition.missing.apply(api);
    }

    @Override
    public void whenReady() {
        definition.whenReady.run();
    }
}
