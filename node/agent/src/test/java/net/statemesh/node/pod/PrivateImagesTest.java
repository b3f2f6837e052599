// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.container.References;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.PodView;
import net.statemesh.node.cri.wire.AuthConfig;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.image.ImagePull;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose cache holds an image of the project {@code shop}. */
class PrivateImagesTest {
    private static final String REGISTRY = "10.64.0.1:5000";
    private static final String HASH = "3f".repeat(32);
    private static final String ID = "sha256:" + HASH;
    private static final String BY_TAG = REGISTRY + "/shop/web:1";
    private static final String BY_DIGEST = REGISTRY + "/shop/web@sha256:" + "ab".repeat(32);

    private static final String EXTERNAL = "registry.example/team/app:1";

    private final Cache runtime = new Cache();
    private final List<String> checked = new ArrayList<>();

    @TempDir
    private Path folder;

    /** Finds its one image by any reference, and fails every pull that it is not told to serve. */
    private static final class Cache extends NoRuntime {
        final List<String> tags = new ArrayList<>(List.of(BY_TAG));
        final List<String> pulledAs = new ArrayList<>();
        final List<String> digests = new ArrayList<>(List.of(BY_DIGEST));
        final Set<String> served = new HashSet<>();
        PodView pod = PodView.NOTHING;

        @Override
        public Optional<ImageView> image(String reference) {
            return Optional.of(new ImageView(ID, tags, digests, 1, "", false));
        }

        @Override
        public String pull(String reference, @Nullable AuthConfig credentials, PodSandboxConfig sandbox) {
            pulledAs.add(credentials == null ? "" : credentials.getUsername() + ":" + credentials.getPassword());
            if (served.contains(reference)) {
                addPulled(reference);
                return ID;
            }
            throw new StateMeshException(
                    NodeErrors.RUNTIME, "server message: insufficient_scope", List.of(), List.of());
        }

        void addPulled(String tag) {
            tags.add(tag);
            digests.add(tag.replace(":1", "@sha256:" + "ab".repeat(32)));
        }

        @Override
        public List<ImageView> images() {
            return image(ID).stream().toList();
        }

        @Override
        public PodView observe(String podUid) {
            return pod;
        }
    }

    @Test
    void ownProjectUsesTheCacheWithoutTheRegistry() throws Exception {
        for (String reference : List.of(BY_TAG, BY_DIGEST, ID)) {
            assertThat(ensure("shop", reference, "IfNotPresent")).isEqualTo(ID);
        }
        assertThat(runtime.pulledAs).isEmpty();
    }

    @Test
    void anotherProjectGetsNothingFromTheCache() {
        for (String reference : List.of(BY_TAG, BY_DIGEST, ID, HASH, "3f", "sha256:3f")) {
            for (String policy : List.of("IfNotPresent", "Always", "Never")) {
                assertThatThrownBy(() -> ensure("shop-2", reference, policy), "%s %s", reference, policy)
                        .isInstanceOfAny(StateMeshException.class, ImagePull.NeverPulled.class);
            }
        }
    }

    @Test
    void registryIsAskedForThePodAndItsRefusalIsExplained() {
        assertThatThrownBy(() -> ensure("blog", BY_TAG, "IfNotPresent"))
                .hasMessageContaining("belongs to project 'shop', which has not shared its images with project 'blog'");
        assertThat(runtime.pulledAs).containsExactly("statemesh-pod:blog/web-1");
    }

    @Test
    void containerRestartsFromTheCacheWhileTheTokenServiceIsDown() throws Exception {
        containerHasRun();

        assertThat(ensure("shop", BY_TAG, "Always")).isEqualTo(ID);
        assertThat(ensure("shared-with", BY_TAG, "IfNotPresent")).isEqualTo(ID);
    }

    @Test
    void registryAuthorizesEachProjectsFirstUseOfAnExternalImage() throws Exception {
        runtime.tags.clear();
        runtime.digests.clear();
        runtime.served.add(EXTERNAL);
        ensure("shop", EXTERNAL, "Always");
        runtime.served.clear();

        for (String reference : List.of(EXTERNAL, runtime.digests.getFirst(), ID, "3f")) {
            assertThatThrownBy(() -> ensure("blog", reference, "IfNotPresent"), reference)
                    .hasMessageContaining("insufficient_scope");
            assertThat(ensure("shop", reference, "IfNotPresent")).isEqualTo(ID);
        }
        assertThat(checked).isEmpty();
    }

    @Test
    void registryThatOnlyKnowsTheDigestOfACachedImageGivesNoAccess() {
        runtime.served.add("thief.example/copy:1");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> ensure("blog", "thief.example/copy:1", "IfNotPresent"))
                    .hasMessageContaining("could not be verified");
        }
    }

    @Test
    void publicImageStaysUsableAfterAProjectHasCopiedItAndIsVerifiedOnce() throws Exception {
        runtime.served.add(EXTERNAL);

        assertThat(ensure("blog", EXTERNAL, "IfNotPresent")).isEqualTo(ID);
        assertThat(ensure("wiki", EXTERNAL, "IfNotPresent")).isEqualTo(ID);
        assertThat(checked).containsExactly(EXTERNAL);
    }

    @Test
    void importedImageNeedsNoRegistry() throws Exception {
        runtime.tags.add("docker.io/library/nginx:1");

        assertThat(ensure("blog", "nginx:1", "Never")).isEqualTo(ID);
    }

    @Test
    void projectKeepsWhatItRanUnderAnEarlierRelease() throws Exception {
        runtime.addPulled(EXTERNAL);
        containerHasRun();
        images().adopt(List.of(pod("blog", EXTERNAL, "IfNotPresent")));
        runtime.pod = PodView.NOTHING;

        assertThat(ensure("blog", EXTERNAL, "IfNotPresent")).isEqualTo(ID);
        assertThatThrownBy(() -> ensure("wiki", EXTERNAL, "Never")).isInstanceOf(ImagePull.NeverPulled.class);
    }

    private void containerHasRun() {
        ContainerView ended = new ContainerView(
                "c",
                "s",
                "web",
                0,
                ContainerView.State.EXITED,
                Instant.EPOCH,
                Instant.EPOCH,
                Instant.EPOCH,
                1,
                "",
                "",
                BY_TAG,
                BY_DIGEST,
                Map.of());
        runtime.pod = new PodView(List.of(), List.of(ended));
    }

    /** Each call stands for a restart of the agent. */
    private ImagePull images() {
        return new ImagePull(runtime, REGISTRY, folder, (reference, _, _) -> {
            checked.add(reference);
            if (!reference.equals(EXTERNAL)) {
                throw new IOException("not found");
            }
        });
    }

    private static Pod pod(String project, String image, String policy) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(project)
                .withName("web-1")
                .withUid("uid")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("web")
                .withImage(image)
                .withImagePullPolicy(policy)
                .endContainer()
                .endSpec()
                .build();
    }

    private String ensure(String project, String image, String policy) throws ImagePull.NeverPulled {
        Pod pod = pod(project, image, policy);
        References none = new References() {
            @Override
            public Optional<Map<String, byte[]>> secret(String name) {
                return Optional.empty();
            }

            @Override
            public Optional<Map<String, byte[]>> configMap(String name) {
                return Optional.empty();
            }
        };
        return images().ensure(
                        pod,
                        pod.getSpec().getContainers().getFirst(),
                        PodSandboxConfig.getDefaultInstance(),
                        none,
                        name -> {});
    }
}
