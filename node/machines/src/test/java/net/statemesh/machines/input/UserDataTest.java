// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.input;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.Map;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserDataTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "#cloud-config",
                "\n#cloud-config\r\npackages: [git]\r\n",
                "#!/bin/sh\n{",
                "#cloud-config-archive\n- a",
                "Content-Type: multipart/mixed",
                "## template: jinja\n#cloud-config\na: {{ b }}",
                "#cloud-config\na: &a {b: !!binary YQ==}\nc: {<<: *a}"
            })
    void acceptsWhatCloudInitReads(String text) {
        assertThatCode(() -> UserData.check(text.getBytes(UTF_8), null)).doesNotThrowAnyException();
    }

    @Test
    void namesTheMistakeWithoutQuotingSecrets() {
        Map.of(
                        "password: hunter2",
                        "must start with #cloud-config",
                        "",
                        "is empty",
                        "# cloud-config\na: b",
                        "must start with",
                        "#cloud-config\na: b\n\tpassword: hunter2",
                        "line 3",
                        "#cloud-config\nruncmd: [a]\nruncmd: [hunter2]",
                        "duplicate key at line 3",
                        "#cloud-config\n- hunter2",
                        "mapping",
                        "\uFEFF#cloud-config",
                        "byte order mark",
                        "#!/bin/sh\r\necho",
                        "Windows line endings",
                        "#cloud-config\na: !!int hunter2",
                        "YAML",
                        "#!" + "a".repeat(UserData.MAX_BYTES),
                        "256Ki")
                .forEach((text, cause) -> assertThatThrownBy(() -> UserData.check(text.getBytes(UTF_8), null))
                        .isInstanceOf(StateMeshException.class)
                        .hasMessageContaining(cause)
                        .hasMessageNotContaining("hunter2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE"})
    void namesTheEncodingThatCloudInitCannotRead(String encoding) {
        assertThatThrownBy(() -> UserData.check("#cloud-config\n".getBytes(Charset.forName(encoding)), null))
                .hasMessageContaining("is in UTF-16");
    }

    @Test
    void namesWhatWasCopiedFromAWebPage() {
        Map.of(
                        "---\n#cloud-config\na: b",
                        "remove the text before #cloud-config",
                        "#cloud-config\na:\n\t- b",
                        "instead of tabs",
                        "#cloud-config\na:\u00A0b\nc: d",
                        "no-break space")
                .forEach((text, cause) -> assertThatThrownBy(() -> UserData.check(text.getBytes(UTF_8), null))
                        .hasMessageContaining(cause));
    }

    @Test
    void tinyGuestTakesOnlyScripts() {
        assertThatThrownBy(() -> UserData.check("#cloud-config".getBytes(UTF_8), new VmImage("tiny", null, null)))
                .hasMessageContaining("no cloud-init");
    }
}
