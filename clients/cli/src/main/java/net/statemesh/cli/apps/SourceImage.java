// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cli.output.Console;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.ImageErrors;
import net.statemesh.images.ImageReference;
import net.statemesh.images.Registry;
import net.statemesh.images.SentImage;
import net.statemesh.images.SiteOptions;
import net.statemesh.images.StaticSite;

/** Makes an image of a folder and puts it into the zone's registry: a Dockerfile is built, web pages are packed. */
final class SourceImage {
    /**
     * An image in the registry.
     *
     * @param name as nodes pull it
     * @param port that it listens on; 0 when the caller has to know
     */
    record Pushed(String name, int port) {}

    private SourceImage() {}

    /** @param hasPort whether the application has a URL already, or gets one */
    static Pushed push(
            Path folder,
            SiteOptions site,
            BuildOptions options,
            boolean hasPort,
            String project,
            String application,
            ApiClient api,
            Console console) {
        if (Files.isRegularFile(folder.resolve("Dockerfile")) || !options.equals(BuildOptions.USUAL)) {
            DockerfileBuild.Built built = build(folder, options, project, application, api, console);
            List<Integer> ports = built.exposedPorts();
            if (!ports.isEmpty() && !hasPort) {
                console.progress("  the image listens on port "
                        + ports.stream().map(String::valueOf).collect(Collectors.joining(", ")) + ": --port "
                        + (ports.size() == 1 ? ports.getFirst() : "PORT") + " gives it a URL");
            }
            return new Pushed(built.name(), 0);
        }
        ImageReference reference = new ImageReference(project + "/" + application, "latest");
        return packed(folder, site, registry(api), reference, api, console);
    }

    /** Builds by a Dockerfile, and says so. */
    static DockerfileBuild.Built build(
            Path folder, BuildOptions options, String project, String application, ApiClient api, Console console) {
        String registry = registry(api);
        console.progress("  building " + folder.resolve(options.dockerfile()) + " with buildah");
        DockerfileBuild.Built built = DockerfileBuild.build(
                folder,
                options,
                registry,
                project + "/" + application,
                new DockerfileBuild.Credentials(
                        api.who().authorityPem(),
                        api.who().certificatePem(),
                        api.who().keyPem()));
        built.warnings().forEach(warning -> console.progress("  warning: " + warning));
        console.done("image    " + built.name());
        return built;
    }

    private static String registry(ApiClient api) {
        ZoneSettings zone = Zone.settings(api);
        if (zone.registry().isEmpty()) {
            throw new StateMeshException(
                    ImageErrors.REGISTRY_UNREACHABLE,
                    "Zone '" + zone.name() + "' has no registry to push to.",
                    List.of(),
                    List.of("--image REF of a registry that the nodes can reach"));
        }
        return zone.registry();
    }

    private static Pushed packed(
            Path folder, SiteOptions site, String address, ImageReference reference, ApiClient api, Console console) {
        try (Registry registry = Registry.secure(address, ClientTls.context(api.who()))) {
            SentImage sent =
                    registry.send(StaticSite.describe(folder, site), reference.toString(), new SentParts(console));
            String name = registry.pullName(reference, sent.digest());
            console.done("image    " + name + "  " + (sent.sizeBytes() >> 10) + " KiB");
            return new Pushed(name, StaticSite.PORT);
        }
    }

    /** Says how much of a large folder is done, at each tenth. */
    private static final class SentParts implements SentImage.Progress {
        private static final long LARGE_BYTES = 64 << 20;
        private static final int PARTS = 10;

        private final Console console;
        private long said;

        SentParts(Console console) {
            this.console = console;
        }

        @Override
        public synchronized void done(long bytes, long totalBytes) {
            long part = totalBytes == 0 ? 0 : bytes * PARTS / totalBytes;
            if (totalBytes >= LARGE_BYTES && part > said) {
                said = part;
                console.progress("  " + (bytes >> 20) + " of " + (totalBytes >> 20) + " MiB");
            }
        }
    }
}
