// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.wire.ContainerConfig;
import net.statemesh.node.cri.wire.LinuxContainerResources;
import net.statemesh.node.cri.wire.LinuxContainerSecurityContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerConfigsTest {
    private static final References NOTHING = new References() {
        @Override
        public Optional<Map<String, byte[]>> configMap(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Map<String, byte[]>> secret(String name) {
            return Optional.empty();
        }
    };

    /** A number and a name are told apart because the runtime does. */
    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                // user of the image, runAsUser, runAsGroup; then what the runtime is told
                "'', -, -, -, '', -",
                "'', -, 7, 0, '', 7",
                "1000, -, -, 1000, '', -",
                "web, -, -, -, web, -",
                "1000:2000, -, -, -, 1000:2000, -",
                "web:shop, -, -, -, web:shop, -",
                ":2000, -, -, -, 0:2000, -",
                "1000:2000, -, 7, 1000, '', 7",
                "web:shop, -, 7, -, web, 7",
                "1000:2000, 5, -, 5, '', -",
                "web:shop, 5, 7, 5, '', 7"
            })
    void containerRunsAsWhoTheImageNamesUnlessThePodDoes(
            String imageUser, Long podUser, Long podGroup, Long uid, String name, Long gid) {
        Container container = new ContainerBuilder()
                .withName("c")
                .withImage("image")
                .withNewSecurityContext()
                .withRunAsUser(podUser)
                .withRunAsGroup(podGroup)
                .endSecurityContext()
                .build();
        LinuxContainerSecurityContext security =
                config(container, imageUser).getLinux().getSecurityContext();
        assertThat(security.hasRunAsUser() ? security.getRunAsUser().getValue() : null)
                .isEqualTo(uid);
        assertThat(security.getRunAsUsername()).isEqualTo(name);
        assertThat(security.hasRunAsGroup() ? security.getRunAsGroup().getValue() : null)
                .isEqualTo(gid);
    }

    @ParameterizedTest
    @CsvSource({"1000:0, true", "1000, true", "0:1000, false", "'', false", "root, false", "web:1000, false"})
    void onlyANumberShowsThatAnImageIsNotRoot(String imageUser, boolean accepted) {
        Container container = new ContainerBuilder()
                .withName("c")
                .withImage("image")
                .withNewSecurityContext()
                .withRunAsNonRoot(true)
                .endSecurityContext()
                .build();
        if (accepted) {
            assertThat(config(container, imageUser).getLinux().hasSecurityContext())
                    .isTrue();
        } else {
            assertThatThrownBy(() -> config(container, imageUser)).hasMessageContaining("runAsNonRoot");
        }
    }

    @Test
    void userOrGroupThatTheImageLacksIsNamed() {
        ImageUser user = ImageUser.of(Optional.of(image("webmaster:staff")));
        assertThat(user.unknown("create the container: mount callback failed on /tmp/x: no users found"))
                .hasValueSatisfying(sentence -> assertThat(sentence).contains("user 'webmaster'", "/etc/passwd"));
        assertThat(user.unknown("create the container: mount callback failed on /tmp/x: no groups found"))
                .hasValueSatisfying(sentence -> assertThat(sentence).contains("group 'staff'", "/etc/group"));
        assertThat(user.unknown("mount callback failed on /tmp/x: openat etc/passwd: no such file or directory"))
                .as("in the words of containerd 2")
                .hasValueSatisfying(sentence -> assertThat(sentence).contains("user 'webmaster'"));
        assertThat(user.unknown("create the container: no space left on device"))
                .isEmpty();
    }

    @Test
    void hostNameIsNoVariableOfThePod() {
        Container silent = new ContainerBuilder()
                .withName("c")
                .withImage("image")
                .withCommand("echo", "$(HOSTNAME)")
                .build();
        assertThat(config(silent, "").getCommandList()).containsExactly("echo", "$(HOSTNAME)");
        Container own = new ContainerBuilder(silent)
                .addNewEnv()
                .withName("HOSTNAME")
                .withValue("mine")
                .endEnv()
                .build();
        assertThat(config(own, "").getCommandList()).containsExactly("echo", "mine");
    }

    @Test
    void sharesOfAVeryLargeMachineStayWithinWhatTheKernelTakes() {
        assertThat(resources("requests", "300").getCpuShares()).isEqualTo(262_144);
        assertThat(resources("requests", "2").getCpuShares()).isEqualTo(2_048);
        assertThat(resources("requests", "0").getCpuShares()).isEqualTo(2);
    }

    @Test
    void limitOfZeroIsNone() {
        assertThat(resources("limits", "0").getCpuQuota()).isZero();
        assertThat(resources("limits", "500m").getCpuQuota()).isEqualTo(50_000);
    }

    private static LinuxContainerResources resources(String which, String cpu) {
        Map<String, Quantity> amount = Map.of("cpu", new Quantity(cpu));
        Container container = new ContainerBuilder()
                .withName("c")
                .withImage("image")
                .withNewResources()
                .withLimits(which.equals("limits") ? amount : Map.of())
                .withRequests(which.equals("requests") ? amount : Map.of())
                .endResources()
                .build();
        return config(container, "").getLinux().getResources();
    }

    private static ContainerConfig config(Container container, String imageUser) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("p")
                .withNamespace("default")
                .withUid("u")
                .endMetadata()
                .withNewSpec()
                .withContainers(container)
                .endSpec()
                .build();
        return ContainerConfigs.of(
                new ContainerConfigs.Start(container, 0, 0, "sha256:1", Optional.of(image(imageUser)), List.of(), 0),
                new PodFields(pod, "10.0.0.2", "10.0.0.1", Map.of()),
                NOTHING);
    }

    private static ImageView image(String user) {
        return new ImageView("sha256:1", List.of(), List.of(), 1, user, false);
    }
}
