// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Path;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CreateFlagsTest {
    private static final String BASE64 = "AAAAC3NzaC1lZDI1NTE5AAAAINlELJhvoj+7EBIOG6e0ky0IglNdGRbWHdvgCX11/VqJ";
    private static final String KEY = "ssh-ed25519 " + BASE64;
    private static final Path FILE = Path.of("key");

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "windows-1252"})
    void keysAreReadInEveryEncodingOfAnEditor(String encoding) {
        String text = "# mine\r\n\r\n" + KEY.replace(' ', '\t') + "  büro \r\n";
        assertThat(SshKeyFile.keysIn(FILE, text.getBytes(Charset.forName(encoding))))
                .containsExactly(KEY + " büro");
    }

    @Test
    void publicKeyOfPuttyIsConverted() {
        String text =
                """
            ---- BEGIN SSH2 PUBLIC KEY ----
            Comment: "a long \\
            comment"
            %s
            %s
            ---- END SSH2 PUBLIC KEY ----
            """.formatted(BASE64.substring(0, 64), BASE64.substring(64)).replace("\n", "\r\n");

        assertThat(SshKeyFile.keysIn(FILE, text.getBytes(UTF_8))).containsExactly(KEY);
        assertThatThrownBy(() -> SshKeyFile.keysIn(FILE, (text + "x").getBytes(UTF_8)))
                .hasMessageContaining("at line 7");
        assertThatThrownBy(
                        () -> SshKeyFile.keysIn(FILE, text.replace("/VqJ", "").getBytes(UTF_8)))
                .hasMessageContaining("an incomplete key");
    }

    @ParameterizedTest
    @CsvSource({
        "-----BEGIN OPENSSH PRIVATE KEY-----|hunter2, a private key at line 1",
        "PuTTY-User-Key-File-3: ssh-ed25519|hunter2, a private key of PuTTY",
        "-----BEGIN PUBLIC KEY-----|hunter2, the PEM format",
        "#|command=\"hunter2\" " + KEY + ", options or other text before it at line 2",
        "hunter2, an incomplete key or other text",
        "|, has no key"
    })
    void anotherKindOfFileIsNamedButNotQuoted(String lines, String found) {
        assertThatThrownBy(
                        () -> SshKeyFile.keysIn(FILE, lines.replace('|', '\n').getBytes(UTF_8)))
                .hasMessageContaining(found)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "--memory=512, 128Mi to 1Ti",
        "--memory=64Mi, 128Mi to 1Ti",
        "--memory=5Ti, 128Mi to 1Ti",
        "--disk=20, 64Mi to 3Ti",
        "--disk=data:4Ti, 64Mi to 3Ti"
    })
    void errorOfASizeStatesItsOwnLimits(String flag, String range) {
        SizeFlags flags = CommandLine.populateCommand(new SizeFlags(), flag);
        assertThatThrownBy(() -> flags.applyTo(Json.object())).hasMessageContaining(range);
    }
}
