// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import net.statemesh.api.application.ImagePins;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.RegistryLogin;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.images.ImageSummary;
import net.statemesh.images.Registry;

/** Asks registries about the images of one deploy, once for each. An image that cannot be read is unknown. */
final class ImageLookup {
    private final Applications applications;
    private final boolean mayLeaveZone;
    private final Map<String, Optional<ImageSummary>> read = new HashMap<>();

    ImageLookup(Applications applications, boolean mayLeaveZone) {
        this.applications = applications;
        this.mayLeaveZone = mayLeaveZone;
    }

    /** Connects only to the zone's registry, but also returns what {@link #anywhere} has found. */
    Optional<ImageSummary> inZone(String image) {
        return image.contains("/")
                        && image.startsWith(
                                ZoneLookup.settings(applications.api()).registry() + "/")
                ? summary(image, () -> new ZoneRegistry(applications.api()).open())
                : read.getOrDefault(image, Optional.empty());
    }

    Optional<ImageSummary> anywhere(String image, List<String> pullSecrets) {
        Optional<ImageSummary> known = inZone(image);
        return mayLeaveZone && !read.containsKey(image)
                ? summary(image, () -> external(ImagePins.repository(image), pullSecrets))
                : known;
    }

    private Optional<ImageSummary> summary(String image, Supplier<Registry> connection) {
        return read.computeIfAbsent(image, _ -> {
            try (Registry registry = connection.get()) {
                return Optional.of(
                        registry.summary(ImagePins.repository(image).split("/", 2)[1], ImagePins.version(image)));
            } catch (StateMeshException | IllegalArgumentException _) {
                return Optional.empty(); // The node that pulls it reports what is wrong.
            }
        });
    }

    private Registry external(String repository, List<String> pullSecrets) {
        String host = repository.split("/", 2)[0];
        String server = host.equals("docker.io") ? "registry-1.docker.io" : host;
        List<RegistryLogin> logins = ClientErrors.unlessForbidden(
                () -> RegistryLogin.read(applications.api(), applications.project(), pullSecrets), List.of());
        try {
            SSLContext publicTrust = SSLContext.getDefault();
            return RegistryLogin.choose(logins, repository)
                    .map(login -> Registry.withLogin(server, publicTrust, login.basic()))
                    .orElseGet(() -> Registry.anonymous(server, publicTrust));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime has no TLS", e);
        }
    }
}
