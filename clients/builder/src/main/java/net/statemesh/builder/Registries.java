// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.builder.stage.ImageBuild;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.build.LayerRecipe;
import net.statemesh.cli.build.TransferProgress;
import net.statemesh.cli.build.protocol.BuildOrder;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.images.Digest;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.ImageErrors;
import net.statemesh.images.ImageReference;
import net.statemesh.images.LayeredImage;
import net.statemesh.images.Registry;

/**
 * The zone's registry, which the pod reaches through its client, and other registries, which it reaches as any pod
 * does.
 */
final class Registries implements ImageBuild.Images, AutoCloseable {
    private static final Pattern NAME = Pattern.compile("([\\w.-]+(?::\\d{1,5})?)/([^:@]+)(?::([^:@]+))?(?:@(.+))?");

    private final BuildOrder order;
    private final Path layers;
    private final Registry zone;
    private final SSLContext publicTrust;

    Registries(BuildOrder order, ClientLink link, Path layers) throws IOException {
        this.order = order;
        this.layers = layers;
        try {
            publicTrust = SSLContext.getDefault();
            zone = Registry.delegated(
                    order.registryAddress(),
                    ClientTls.context(order.authorityPem(), null, null),
                    link::token,
                    link.proxy());
        } catch (GeneralSecurityException e) {
            throw new IOException("the zone's CA certificate cannot be read", e);
        }
    }

    @Override
    public LayeredImage pull(String name) throws IOException {
        Matcher parts = NAME.matcher(LayerRecipe.qualified(name));
        try {
            if (!parts.matches()) {
                throw new StateMeshException(ImageErrors.INVALID, "It is not the name of an image.");
            }
            String host = parts.group(1);
            ImageReference image = new ImageReference(parts.group(2), Objects.toString(parts.group(3), "latest"));
            String version = parts.group(4) == null ? image.tag() : new Digest(parts.group(4)).value();
            if (host.equals(order.registryName())) {
                return zone.pull(image.repository(), version, layers);
            }
            boolean isDockerHub = host.equals("docker.io") || host.equals("index.docker.io");
            String server = isDockerHub ? "registry-1.docker.io" : host;
            try (Registry registry = RegistryLogin.choose(order.logins(), host + "/" + image.repository())
                    .map(login -> Registry.withLogin(server, publicTrust, login.basic()))
                    .orElseGet(() -> Registry.anonymous(server, publicTrust))) {
                return registry.pull(
                        (isDockerHub && !image.repository().contains("/") ? "library/" : "") + image.repository(),
                        version,
                        layers);
            }
        } catch (StateMeshException e) {
            throw new StateMeshException(
                    ImageErrors.BUILD_FAILED,
                    "The build cannot pull the image '" + name + "'.",
                    Stream.concat(Stream.of(e.sentence()), e.evidence().stream())
                            .toList(),
                    List.of(
                            "check its name and tag",
                            "for a private image, add a login for its registry to the deploy",
                            "a build in the zone can use public images, and the project's own below "
                                    + order.registryName() + "/" + order.project()),
                    e);
        }
    }

    /** Returns the name by which nodes pull the image. */
    String push(LayeredImage image) {
        return pullName(zone.push(image, repository() + ":latest"));
    }

    String push(ImageBuilder image, DeployListener listener) {
        return pullName(zone.send(image, repository() + ":latest", new TransferProgress(listener))
                .digest());
    }

    private String pullName(Digest digest) {
        return order.registryName() + "/" + repository() + "@" + digest;
    }

    private String repository() {
        return order.project() + "/" + order.application();
    }

    @Override
    public void close() {
        zone.close();
    }
}
