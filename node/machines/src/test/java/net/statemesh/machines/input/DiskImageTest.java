// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.vm.VmImage;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DiskImageTest {
    private static final int DISK_BYTES = 4 << 20;

    @TempDir
    Path folder;

    private Path raw;

    @BeforeEach
    void writeRawImage() throws IOException {
        ByteBuffer disk = ByteBuffer.allocate(DISK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 1024; i < 300_000; i++) {
            disk.put(i, (byte) random.nextInt(16));
        }
        disk.put(450, (byte) 0x83)
                .putInt(454, 1)
                .putInt(458, DISK_BYTES / 512 - 1)
                .putShort(510, (short) 0xaa55);
        raw = Files.write(folder.resolve("disk.raw"), disk.array());
    }

    @Test
    void rawImageMustFitTheDiskAndContainItsPartitions() throws IOException {
        assertThat(DiskImage.check(raw, null, DISK_BYTES)).isEqualTo("raw");
        assertThatThrownBy(() -> DiskImage.check(raw, null, 1 << 20)).hasMessageContaining("needs a disk of 4Mi");
        assertRejected(resize(raw, DISK_BYTES - 1), "truncated");
        assertRejected(resize(raw, 100), "too short to be a disk");
        assertRejected(resize(raw, 0), "an empty file");
        assertRejected(resize(raw, VmImage.MAX_FILE_BYTES + 1), "limit of 10Gi");
    }

    @Test
    void gptImageMustContainItsBackupHeader() throws IOException {
        Files.write(
                raw,
                ByteBuffer.wrap(Files.readAllBytes(raw))
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .put(450, (byte) 0xee)
                        .putInt(458, -1)
                        .putLong(544, DISK_BYTES / 512 - 1)
                        .array());
        assertThat(DiskImage.check(raw, null, DISK_BYTES)).isEqualTo("raw");
        assertRejected(resize(raw, DISK_BYTES - 512), "backup GPT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sha256", "sha512"})
    void checksumMustMatch(String algorithm) throws Exception {
        String checksum = algorithm + ":" + run(algorithm + "sum disk.raw").split(" ", 2)[0];
        assertThat(DiskImage.check(raw, checksum, DISK_BYTES)).isEqualTo("raw");
        resize(raw, DISK_BYTES + 1);
        assertThatThrownBy(() -> DiskImage.check(raw, checksum, 2 * DISK_BYTES))
                .hasMessageContaining(checksum + " was expected");
    }

    @Tag("acceptance")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "-c",
                "-c -o compression_type=zstd",
                "-o compat=0.10",
                "-o cluster_size=512",
                "-o extended_l2=on",
                "-o preallocation=metadata"
            })
    void qcow2IsAcceptedOnlyWhenComplete(String options) throws Exception {
        run("qemu-img convert -O qcow2 " + options + " disk.raw image");
        Path image = folder.resolve("image");
        assertThat(DiskImage.check(image, null, DISK_BYTES)).isEqualTo("qcow2");
        for (long length = Files.size(image) - 70_000; length > 0; length -= 9_973) {
            assertRejected(resize(image, length), "truncated");
        }
    }

    /** Peers have accepted a backing file (CloudStack 11260), a data file (Lima 5441), and a VDI image as raw (CDI 1287). */
    @Tag("acceptance")
    @ParameterizedTest
    @CsvSource({
        "qemu-img create -f qcow2 -b disk.raw -F raw image, backing file",
        "qemu-img create -f qcow2 -o data_file=data image 1M, external data file",
        "qemu-img create -f qcow2 image 1T, needs a disk of 1048576Mi",
        "qemu-img convert -O vdi disk.raw image, VDI",
        "qemu-img convert -O vmdk disk.raw image, VMDK",
        "gzip <disk.raw >image, gzip"
    })
    void unusableImageIsRejectedWithItsCause(String command, String cause) throws Exception {
        run(command);
        assertRejected(folder.resolve("image"), cause);
    }

    @ParameterizedTest
    @CsvSource({
        "printf '\\n<html>404</html>' >image, HTML or XML",
        "printf '<?xml version=\"1.0\"?><Error/>' >image, HTML or XML",
        "echo 404: Not Found >image, a text file",
        "seq 1000 >image, a text file",
        "echo | gzip >image, a gzip archive",
        "touch vm.ovf; tar cf image vm.ovf, an OVA archive",
        "tar cf image disk.raw, a tar archive"
    })
    void fileOfAnotherKindIsNamedWhateverItsSizeAndChecksum(String command, String kind) throws Exception {
        run(command);
        assertThatThrownBy(() -> DiskImage.check(folder.resolve("image"), "sha256:" + "0".repeat(64), DISK_BYTES))
                .hasMessageContaining(kind);
    }

    private static void assertRejected(Path image, String cause) {
        assertThatThrownBy(() -> DiskImage.check(image, null, DISK_BYTES))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining(cause);
    }

    private static Path resize(Path path, long length) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(length);
        }
        return path;
    }

    private String run(String command) throws Exception {
        SystemProgram.Result result = SystemProgram.of(
                        new ProcessBuilder("sh", "-c", command).directory(folder.toFile()))
                .run();
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return result.output();
    }
}
