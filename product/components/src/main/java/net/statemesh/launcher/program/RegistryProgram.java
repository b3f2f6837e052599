// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.cluster.service.Service;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.registry.RegistryTokens;
import net.statemesh.machine.AtomicFile;

/** docker-registry, with its images in the zone folder. Every request needs a token of the {@linkplain RegistryTokens token service}. */
public final class RegistryProgram implements Program {
    /** The default port. */
    public static final int PORT = 5000;

    static final String NAME = "registry";
    private static final String PROGRAM = "docker-registry";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return switch (place) {
            case Placement.LocalZone zone -> List.of(inLocalZone(zone.site()));
            case Placement.OnControlMachine control -> List.of(onMachine(control.machine()));
            case Placement.LocalNode _, Placement.EnrolledNode _ -> List.of();
        };
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return Optional.of(new Progress(NAME, site.zone().registry()));
    }

    /** Both addresses are host:port. */
    static String configuration(ZoneFolder folder, String address, String tokenService) {
        return """
                version: 0.1
                log:
                  level: error
                  accesslog:
                    disabled: true
                storage:
                  filesystem:
                    rootdirectory: "%s"
                http:
                  addr: "%s"
                  net: tcp
                  tls:
                    certificate: "%s"
                    key: "%s"
                """.formatted(folder.registryImages(), address, folder.certificate(NAME), folder.key(NAME))
                + RegistryTokens.configuration(folder, tokenService);
    }

    static ZoneIdentity identity(ControlMachine machine) {
        return identity(List.of(machine.address(), machine.meshAddress()));
    }

    private static ZoneIdentity identity(List<String> addresses) {
        return new ZoneIdentity(NAME, new Subject("statemesh:registry"), Usage.SERVER, List.of(), addresses);
    }

    private static ProcessDefinition inLocalZone(Site site) {
        String registry = site.zone().registry();
        return definition(site.folder(), registry, site.rootAddress(), registry)
                .identities(List.of(identity(List.of(site.rootAddress()))));
    }

    /** The sandbox image is built from catatonit. */
    private static ProcessDefinition onMachine(ControlMachine machine) {
        return definition(machine.folder(), ":" + ControlMachine.REGISTRY_PORT, machine.address(), machine.registry())
                .asService(service -> service.confinedTo(machine.home(NAME)))
                .identities(List.of(identity(machine)))
                .ports(Port.tcp(ControlMachine.REGISTRY_PORT))
                .manifests(ControlImages::manifests)
                .packages(
                        new RequiredPackage(PROGRAM, List.of(PROGRAM), List.of()),
                        new RequiredPackage("catatonit", List.of("catatonit"), List.of()));
    }

    private static ProcessDefinition definition(ZoneFolder folder, String listen, String tokenHost, String address) {
        Path config = folder.registry().resolve("config.yml");
        return ProcessDefinition.of(
                        NAME,
                        () -> Service.of(
                                NAME, "StateMesh zone: registry", List.of(PROGRAM, "serve", config.toString())))
                .configuredBy(config, () -> {
                    Files.createDirectories(
                            folder.registry(), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
                    PrivateFile.write(config, configuration(folder, listen, tokenHost + ":" + RegistryTokens.PORT));
                })
                .readyUnless(() -> ReadyPage.unlessListening(address))
                .whenReady(new ZoneImages(folder, address)::ensure);
    }
}
