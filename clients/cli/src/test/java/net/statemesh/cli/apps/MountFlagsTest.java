// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.api.application.Mounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MountFlagsTest {
    private final MountFlags flags = new MountFlags();
    private final List<String> stored = new ArrayList<>();

    @TempDir
    Path folder;

    private ApplicationSpec spec() {
        return flags.change(ApplicationSpec.of(ContainerSpec.of("web", "web:1")).build(), content -> {
            stored.add(new String(content, StandardCharsets.UTF_8));
            return new EnvVariable.SecretKey("given", "value");
        });
    }

    @ParameterizedTest
    @CsvSource({"10Gi, 10Gi", "10GiB, 10Gi", "10gb, 10G", "500m, 500M", "1.5 Ti, 1.5Ti"})
    void sizesAreTakenAsPeopleWriteThem(String typed, String meant) {
        flags.volumes.add("data:/data/:" + typed + ":fast");

        assertThat(spec().volumes())
                .containsExactly(new Mounts.Volume("data", "/data", new Quantity(meant), "fast", false));
    }

    @ParameterizedTest
    @CsvSource({"data:/data:ro,,", "data:/data:1Gi:ro,1Gi,", "data:/data:1Gi:fast:ro,1Gi,fast"})
    void volumeCanBeReadOnly(String typed, Quantity size, String storageClass) {
        flags.volumes.add(typed);

        assertThat(spec().volumes()).containsExactly(new Mounts.Volume("data", "/data", size, storageClass, true));
    }

    @Test
    void disposablePathNeedsNoVolume() {
        flags.disposable.add("/var/www/");

        assertThat(ImageVolumes.covered(spec())).containsExactly("/var/www");
    }

    @ParameterizedTest
    @CsvSource({"data:/data:10, with its unit", "./data:/data, --file", "data, NAME:PATH:SIZE"})
    void otherFormsOfAVolumeAreExplained(String typed, String words) {
        flags.volumes.add(typed);

        assertThatThrownBy(this::spec).hasMessageContaining(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void fileStaysByteForByteAndAVariableLosesWhatEditorsAdd(String encoding) throws IOException {
        Path file = Files.writeString(folder.resolve("a b.conf"), "\uFEFFpä$$ \r\n", Charset.forName(encoding));
        flags.files.add(file + ":/etc/:live");
        flags.secrets.add(file + ":PASSWORD");

        Mounts.File given = spec().files().getFirst();
        assertThat(file).hasBinaryContent(given.bytes());
        assertThat(given.path()).isEqualTo("/etc/a b.conf");
        assertThat(stored).containsExactly("pä$$ ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PASSWORD=hush", "hush:PASSWORD", "PASSWORD:hush"})
    void secretThatWasTypedByMistakeIsNotRepeated(String typed) {
        flags.secrets.add(typed);

        assertThatThrownBy(this::spec).hasMessageContaining("--secret").hasMessageNotContaining("hush");
    }
}
