// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build;

import java.net.URI;
import java.util.List;
import java.util.function.Supplier;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientTls;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.images.DockerfileBuild;
import net.statemesh.images.ImageBuilder;
import net.statemesh.images.ImageErrors;
import net.statemesh.images.ImageReference;
import net.statemesh.images.Registry;
import net.statemesh.images.SentImage;
import net.statemesh.machine.TcpProbe;
import org.jspecify.annotations.Nullable;

/**
 * The zone's registry, used with the caller's credentials. It looks up the name and push address once, and is not
 * thread-safe.
 */
public final class ZoneRegistry {
    private static final int TOKEN_SERVICE_PORT = 10_280;

    private final ApiClient api;
    private @Nullable String name;
    private @Nullable String pushAddress;

    public ZoneRegistry(ApiClient api) {
        this.api = api;
    }

    /** The host and port in the names of images. */
    public String name() {
        if (name == null) {
            ZoneSettings zone = ZoneLookup.settings(api);
            if (zone.registry().isEmpty()) {
                throw new StateMeshException(
                        ImageErrors.REGISTRY_UNREACHABLE,
                        "Zone '" + zone.name() + "' has no registry to push to.",
                        "--image REF of a registry that the nodes can reach");
            }
            name = zone.registry();
        }
        return name;
    }

    /** Control machines replicate their images, so any of them can take a push. */
    public String pushAddress() {
        if (pushAddress == null) {
            String named = name();
            List<String> machines = ControlAddresses.parse(api.get(ApiPaths.zoneSettings())
                    .path("data")
                    .path(ControlAddresses.KEY)
                    .asText());
            pushAddress = machines.isEmpty()
                    ? named
                    : TcpProbe.choose(machines, ControlAddresses.REGISTRY_PORT) + ":" + ControlAddresses.REGISTRY_PORT;
        }
        return pushAddress;
    }

    /** An image has the same name wherever it was pushed. */
    public String pullName(String pushed) {
        return name() + pushed.substring(pushed.indexOf('/'));
    }

    /** Returns the placeholder image name for a dry run. */
    public String unbuilt(String repository) {
        return name() + "/" + new ImageReference(repository, "not-built");
    }

    public boolean hasTokenService() {
        try (Registry registry = Registry.secure(pushAddress(), ClientTls.context(api.who()))) {
            return registry.acceptsApiTokens();
        }
    }

    /** Returns a client of the token service's other endpoints, which the caller must close. */
    public ApiClient openService() {
        Kubeconfig who = api.who();
        URI service =
                URI.create("https://" + URI.create("https://" + pushAddress()).getHost() + ":" + TOKEN_SERVICE_PORT);
        return new ApiClient(new Kubeconfig(
                service, who.user(), who.authorityPem(), who.certificatePem(), who.keyPem(), who.token()));
    }

    /** Runs a push by buildah, which does not print why the zone has refused it. */
    public <T> T explainingRefusal(String repository, Supplier<T> push) {
        try {
            return push.get();
        } catch (StateMeshException failure) {
            if (!failure.code().equals(ImageErrors.BUILD_FAILED)) {
                try (Registry registry = open()) {
                    if (registry.acceptsApiTokens()) {
                        registry.token(repository, true);
                    }
                } catch (StateMeshException refusal) {
                    throw refusal.code().equals(ImageErrors.NO_SPACE) ? refusal : failure;
                }
            }
            throw failure;
        }
    }

    /** Returns a client that the caller must close. */
    public Registry open() {
        return Registry.secure(
                pushAddress(), ClientTls.context(api.who()), api.who().token());
    }

    /**
     * buildah would send the token to any token service that a registry names, so it gets the token only for the zone's
     * own registry.
     */
    public DockerfileBuild.Credentials credentials() {
        Kubeconfig who = api.who();
        String token = who.token() != null && hasTokenService() ? who.token() : null;
        return new DockerfileBuild.Credentials(who.authorityPem(), who.certificatePem(), who.keyPem(), token);
    }

    /** Pushes an image, and returns the name by which nodes pull it. */
    public String send(ImageBuilder image, ImageReference reference, DeployListener listener) {
        try (Registry registry = open()) {
            SentImage sent = registry.send(image, reference.toString(), new TransferProgress(listener));
            String pullName = pullName(registry.pullName(reference, sent.digest()));
            listener.done("image    " + pullName + "  " + (sent.sizeBytes() >> 10) + " KiB");
            return pullName;
        }
    }
}
