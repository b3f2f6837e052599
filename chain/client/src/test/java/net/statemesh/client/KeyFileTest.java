// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The keystores beside this test were written by ethers and by the crypto module of Node.js. */
class KeyFileTest {
    private static final SigningKey KEY = SigningKey.ofText("00" + "11".repeat(31));
    private static final String PASSWORD = "pässword with space ";

    @TempDir
    Path folder;

    private static String fixture(String name) throws IOException {
        try (InputStream in = KeyFileTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Path file(String text) throws IOException {
        return Files.writeString(folder.resolve("key"), text);
    }

    private static void assertRefused(Runnable action, String problem) {
        assertThatThrownBy(action::run)
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        e -> assertThat(e.evidence().getFirst()).contains(problem));
    }

    /** ethereumjs/ethereumjs-wallet#23 failed on "Crypto", and hashcat/hashcat#2017 on a key of 31 bytes. */
    @ParameterizedTest
    @ValueSource(strings = {"ethers.json", "pbkdf2-short-key.json"})
    void keystoresOfOtherToolsOpenWithAPasswordFileFromWindows(String name) throws IOException {
        Path password = Files.writeString(folder.resolve("password"), "\uFEFF" + PASSWORD + "\r\n");
        Path file = file(fixture(name));

        assertThat(KeyFile.read(file, KeyFile.passwordIn(password)).secret()).isEqualTo(KEY.secret());
        assertRefused(() -> KeyFile.read(file, PASSWORD::strip), "the password is wrong");
    }

    /** MyEtherWallet/MyEtherWallet#411 reported an unsupported cipher as a wrong password. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "version":3 | "version":4    | version is 4; accepted: 3
            128-ctr     | 128-cbc        | cipher is "aes-128-cbc"
            "n":16      | "n":1073741824 | n is 1073741824; accepted: a number from 1 to 2097152
            "n":16      | "n":15         | power of 2
            "r":8       | "r":0          | r is 0
            "iv":"....  | "iv":"0000     | does not match the file's address
            "mac":"..   | "mac":"        | mac is not 32 bytes
            }}          | }              | not valid JSON
            """)
    void damagedKeystoreIsRefusedByField(String pattern, String replacement, String problem) throws IOException {
        Path file = file(fixture("ethers.json").replaceFirst(pattern, replacement));

        assertRefused(() -> KeyFile.read(file, () -> PASSWORD), problem);
    }

    @Test
    void keystoreShowsItsAddressWithoutAPasswordAndIsNeverOverwritten() throws IOException {
        Path file = file(Keystore.encrypt(KEY, PASSWORD, 16).document().toString());

        assertRefused(() -> KeyFile.create(file, KeyFile.generate(), Optional.empty()), "never overwritten");
        assertThat(KeyFile.address(file)).isEqualTo(KEY.address());
        assertThat(KeyFile.read(file, () -> PASSWORD).secret()).isEqualTo(KEY.secret());
    }

    @ParameterizedTest
    @CsvSource({"rw-rw-rw-, rw-------, 1", "rw-r--r--, rw-------, 1", "r--r-----, r--r-----, 0"})
    void unencryptedKeyIsClosedToOtherUsers(String before, String after, int warningCount) throws IOException {
        Path file =
                Files.setPosixFilePermissions(file(KEY.secret().toString()), PosixFilePermissions.fromString(before));
        List<String> warnings = new ArrayList<>();

        assertThat(KeyFile.read(file, () -> "", warnings::add).address()).isEqualTo(KEY.address());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo(after);
        assertThat(warnings).hasSize(warningCount);
    }
}
