// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.Listening;

/** docker-registry, with its images in the zone folder. Every request needs a token of the {@linkplain RegistryTokens token service}. */
public final class RegistryProgram implements Program {
    /** The default port. */
    public static final int PORT = 5000;

    private static final String NAME = "registry";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Component> components(Site site) {
        return List.of(new OnMachine(site));
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        return Optional.of(new Progress(NAME, site.zone().registry()));
    }

    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        return List.of(new ControlRegistry(machine));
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

    private record OnMachine(Site site) implements Component {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<ZoneIdentity> identities() {
            return List.of(new ZoneIdentity(
                    NAME, new Subject("statemesh:registry"), Usage.SERVER, List.of(), List.of(site.rootAddress())));
        }

        private Path config() {
            return site.folder().registry().resolve("config.yml");
        }

        @Override
        public void writeFiles() {
            String tokenService = site.rootAddress() + ":" + RegistryTokens.PORT;
            PrivateFile.write(config(), configuration(site.folder(), site.zone().registry(), tokenService));
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.ofPackage(NAME, List.of("docker-registry", "serve", config().toString()), config());
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            String address = site.zone().registry();
            return Listening.at(address) ? Optional.empty() : Optional.of("nothing listens at " + address);
        }

        @Override
        public void whenReady() {
            new ZoneImages(site.folder(), site.zone().registry()).ensure();
        }
    }
}
