// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SigningLogFileTest {
    private static final Bytes FIRST = Bytes.ofHex("0102030405");
    private static final Bytes SECOND = Bytes.ofHex("060708");

    private final Path file;
    private final byte[] written;

    SigningLogFileTest(@TempDir Path folder) throws IOException {
        file = SigningLogFile.beside(folder.resolve("validator.key"), Word.ONE);
        try (SigningLogFile log = SigningLogFile.open(file)) {
            log.append(SECOND, () -> {});
            log.append(FIRST, () -> {});
            log.dropOldest(1);
            log.append(SECOND, () -> {});
        }
        written = Files.readAllBytes(file);
    }

    @Test
    void entryThatAPowerFailureCutOffIsDropped() throws IOException {
        for (int lost = 1; lost <= 15; lost++) {
            Files.write(file, Arrays.copyOf(written, written.length - lost));
            try (SigningLogFile log = SigningLogFile.open(file)) {
                assertThat(log.events()).containsExactly(FIRST);
            }
        }
    }

    @Test
    void damageBeforeTheLastEntryIsRefusedAndLeftAsItIs() throws IOException {
        for (int at = 0; at < written.length - 15; at++) {
            byte[] damaged = written.clone();
            damaged[at] ^= 0x10;
            Files.write(file, damaged);
            assertThatExceptionOfType(UnusableSigningLogException.class).isThrownBy(() -> SigningLogFile.open(file));
            assertThat(file).hasBinaryContent(damaged);
        }
    }

    @Test
    void secondNodeWithTheSameKeyFileIsRefused() throws IOException {
        try (SigningLogFile log = SigningLogFile.open(file)) {
            assertThat(log.events()).containsExactly(FIRST, SECOND);
            assertThatExceptionOfType(UnusableSigningLogException.class)
                    .isThrownBy(() -> SigningLogFile.open(file))
                    .withMessageContaining("same key");
        }
    }
}
