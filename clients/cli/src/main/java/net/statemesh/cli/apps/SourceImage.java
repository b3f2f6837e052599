// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cli.output.Console;
import net.statemesh.images.BuildOptions;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.ImageErrors;
import net.statemesh.images.ImageReference;
import net.statemesh.images.RecipeBuild;
import net.statemesh.images.Registry;
import net.statemesh.images.SentImage;
import net.statemesh.images.SiteOptions;
import net.statemesh.images.StaticSite;
import net.statemesh.machine.TcpProbe;
import org.jspecify.annotations.Nullable;

/**
 * Makes an image and puts it into the zone's registry: a Dockerfile or a recipe is built, web pages are packed.
 *
 * @param repository project and application
 */
public record SourceImage(String repository, ApiClient api, Console console) {
    /** Builds by a Dockerfile, and says so. */
    static DockerfileBuild.Built build(
            Path folder, BuildOptions options, String project, String application, ApiClient api, Console console) {
        return new SourceImage(project + "/" + application, api, console).build(folder, options);
    }

    DockerfileBuild.Built build(Path folder, BuildOptions options) {
        String registry = pushAddress();
        console.progress("  building " + folder.resolve(options.dockerfile()) + " with buildah");
        return said(DockerfileBuild.build(folder, options, registry, repository, credentials(registry)));
    }

    DockerfileBuild.Built build(RecipeBuild recipe) {
        String registry = pushAddress();
        return said(recipe.push(registry, credentials(registry)));
    }

    /** Gives the name under which nodes pull the web pages. */
    String pack(Path folder, SiteOptions site) {
        return send(StaticSite.describe(folder, site), "latest");
    }

    /** Pushes an image, and returns the name under which nodes pull it. */
    public String send(ImageBuilder image, String tag) {
        ImageReference reference = new ImageReference(repository, tag);
        try (Registry registry = Registry.secure(
                pushAddress(), ClientTls.context(api.who()), api.who().token())) {
            SentImage sent = registry.send(image, reference.toString(), new SentParts(console));
            String name = pullName(registry.pullName(reference, sent.digest()));
            console.done("image    " + name + "  " + (sent.sizeBytes() >> 10) + " KiB");
            return name;
        }
    }

    /** What a dry run has in place of an image. */
    String unbuilt() {
        return registry() + "/" + new ImageReference(repository, "not-built");
    }

    private DockerfileBuild.Built said(DockerfileBuild.Built built) {
        built.warnings().forEach(warning -> console.progress("  warning: " + warning));
        String name = pullName(built.name());
        console.done("image    " + name);
        return new DockerfileBuild.Built(name, built.exposedPorts(), built.warnings(), built.volumes());
    }

    /** Control machines replicate their images, so any of them can take a push. */
    private String pushAddress() {
        String named = registry();
        List<String> machines = ControlAddresses.parse(api.get(ApiPaths.zoneSettings())
                .path("data")
                .path(ControlAddresses.KEY)
                .asText());
        return machines.isEmpty()
                ? named
                : TcpProbe.choose(machines, ControlAddresses.REGISTRY_PORT) + ":" + ControlAddresses.REGISTRY_PORT;
    }

    /** An image has the same name wherever it was pushed. */
    private String pullName(String pushed) {
        return registry() + pushed.substring(pushed.indexOf('/'));
    }

    private DockerfileBuild.Credentials credentials(String address) {
        return new DockerfileBuild.Credentials(
                api.who().authorityPem(), api.who().certificatePem(), api.who().keyPem(), registryToken(address));
    }

    /** buildah would send the token to any token service that a registry names, so it gets the token only for the zone's own registry. */
    private @Nullable String registryToken(String address) {
        if (api.who().token() == null) {
            return null;
        }
        try (Registry registry = Registry.secure(address, ClientTls.context(api.who()))) {
            return registry.acceptsApiTokens() ? api.who().token() : null;
        }
    }

    private String registry() {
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
