// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.container.References;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.wire.AuthConfig;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the image of a container available according to its pull policy. The zone's registry authorizes each pull for
 * the pod that needs it, and a cached image of another project is pulled again so that the registry decides. Other
 * registries authorize each project's first use of an image. A pod that has already run a cached image keeps it, even if
 * its registry now fails or refuses.
 */
public final class ImagePull {
    private static final Logger LOG = LoggerFactory.getLogger(ImagePull.class);

    private final ContainerRuntime runtime;
    private final ImageOwnership ownership;
    private final ImageGrants grants;
    private final ContentCheck content;

    /**
     * Creates a puller.
     *
     * @param zoneRegistry the host and port as they appear in image names, or empty
     * @param folder keeps what the registries have authorized
     */
    public ImagePull(ContainerRuntime runtime, String zoneRegistry, Path folder, ContentCheck content) {
        this.runtime = runtime;
        this.ownership = new ImageOwnership(zoneRegistry);
        this.grants = new ImageGrants(folder, runtime::images);
        this.content = content;
    }

    /** Lets projects keep the images that these pods already run. An earlier release did not record its pulls. */
    public void adopt(Collection<Pod> pods) {
        for (Pod pod : pods) {
            try {
                grants.add(Stream.concat(
                                pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                        .map(Container::getImage)
                        .filter(image -> !ownership.isInZoneRegistry(image))
                        .flatMap(image -> runtime
                                .image(image)
                                .filter(cached -> hasRun(pod, cached))
                                .map(cached -> grant(pod, image, cached))
                                .stream())
                        .toList());
            } catch (StateMeshException | UncheckedIOException e) {
                LOG.warn(
                        "pod={} its replacement will have to pull its images: {}",
                        pod.getMetadata().getName(),
                        e.toString());
            }
        }
    }

    /** The image is absent and the pull policy is {@code Never}. */
    public static final class NeverPulled extends Exception {
        private static final long serialVersionUID = 1;

        NeverPulled(String image) {
            super("image " + image + " is not on this node and imagePullPolicy is Never");
        }
    }

    /**
     * Pulls the image if necessary, and returns the reference that containers use. Calls block and may run
     * concurrently.
     *
     * @param pulling called before a pull begins
     */
    public String ensure(
            Pod pod, Container container, PodSandboxConfig sandbox, References references, Consumer<String> pulling)
            throws NeverPulled {
        String image = container.getImage();
        PullPolicy policy = PullPolicy.of(container);
        String namespace = pod.getMetadata().getNamespace();
        Optional<ImageView> present = policy == PullPolicy.ALWAYS
                ? Optional.empty()
                : runtime.image(image)
                        .filter(cached -> ownership.allows(namespace, image, cached)
                                || grants.allows(namespace, cached.id())
                                || hasRun(pod, cached));
        if (present.isPresent()) {
            return present.get().id();
        }
        if (policy == PullPolicy.NEVER) {
            throw new NeverPulled(image);
        }
        pulling.accept(image);
        return ownership.isInZoneRegistry(image)
                ? pullFromZone(pod, image, sandbox)
                : pull(pod, image, credentials(pod, image, references), sandbox);
    }

    /**
     * The pod's pull secrets are never sent to the zone's registry: with the node's certificate, one could name another
     * pod.
     */
    private String pullFromZone(Pod pod, String image, PodSandboxConfig sandbox) {
        String namespace = pod.getMetadata().getNamespace();
        AuthConfig forPod = AuthConfig.newBuilder()
                .setUsername(ImageRepository.POD_USER)
                .setPassword(namespace + "/" + pod.getMetadata().getName())
                .build();
        try {
            return runtime.pull(image, forPod, sandbox);
        } catch (StateMeshException e) {
            // The token service is down whenever the API server is, and containers must restart then too.
            return runtime.image(image)
                    .filter(cached -> hasRun(pod, cached))
                    .orElseThrow(() -> explained(e, image, namespace))
                    .id();
        }
    }

    private StateMeshException explained(StateMeshException failure, String image, String namespace) {
        if (!ownership.isOfAnotherProject(image, namespace)
                || !failure.sentence().contains("insufficient_scope")) {
            return failure;
        }
        return new StateMeshException(
                NodeErrors.POD_REFUSED,
                "pull access denied: image " + image + " belongs to project '"
                        + new ImageRepository(ImageName.of(image).path()).project()
                        + "', which has not shared its images with project '" + namespace + "'.",
                List.of(failure.sentence()),
                List.of(),
                failure);
    }

    /**
     * Whether a container of this pod was created from the image. The pod was authorized then, and keeps the image
     * until it is deleted.
     */
    private boolean hasRun(Pod pod, ImageView image) {
        return runtime.observe(pod.getMetadata().getUid()).containers().stream()
                .map(ContainerView::imageRef)
                .anyMatch(used -> used.equals(image.id()) || image.digests().contains(used));
    }

    /** Tries each credential in turn. A null entry means an anonymous pull. */
    private String pull(Pod pod, String image, List<@Nullable AuthConfig> credentials, PodSandboxConfig sandbox) {
        StateMeshException last = null;
        for (AuthConfig each : credentials) {
            try {
                String pulled = runtime.pull(image, each, sandbox);
                record(pod, image, each, pulled);
                return pulled;
            } catch (StateMeshException e) {
                last = e;
            }
        }
        throw Objects.requireNonNull(last, "credentials");
    }

    /** Throws unless the image really came from the registry that has just authorized the pull. */
    private void record(Pod pod, String image, @Nullable AuthConfig credentials, String pulled) {
        try {
            ImageView cached = runtime.image(pulled).orElseThrow(() -> new IOException("it has left the cache"));
            ImageGrants.Grant grant = grant(pod, image, cached);
            if (ImageOwnership.hasOtherSource(cached, grant.repository())
                    && !grants.hasServed(grant.repository(), cached.id())) {
                content.require(image, credentials, cached.id());
            }
            grants.add(List.of(grant));
        } catch (IOException | UncheckedIOException | StatusRuntimeException e) {
            throw unverified(image, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unverified(image, e);
        }
    }

    private static ImageGrants.Grant grant(Pod pod, String image, ImageView cached) {
        return new ImageGrants.Grant(pod.getMetadata().getNamespace(), VerifiedImages.repositoryOf(image), cached.id());
    }

    private static StateMeshException unverified(String image, Exception cause) {
        return new StateMeshException(
                NodeErrors.RUNTIME,
                "the image " + image + " could not be verified: " + cause.getMessage(),
                List.of(),
                List.of(),
                cause);
    }

    private static List<@Nullable AuthConfig> credentials(Pod pod, String image, References references) {
        List<Map<String, byte[]>> secrets = pod.getSpec().getImagePullSecrets().stream()
                .flatMap(ref -> references.secret(ref.getName()).stream())
                .toList();
        List<@Nullable AuthConfig> all = new ArrayList<>(PullCredentials.of(image, secrets));
        if (all.isEmpty()) {
            all.add(null);
        }
        return all;
    }
}
