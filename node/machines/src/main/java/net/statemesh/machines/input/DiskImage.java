// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.input;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import net.statemesh.api.vm.VmImage;
import net.statemesh.machines.VmErrors;
import org.jspecify.annotations.Nullable;

/** Validates a disk image without running QEMU on it. */
public final class DiskImage {
    static final String CONVERT = "if you trust the image: qemu-img convert -O qcow2 IMAGE disk.qcow2";

    private static final int SECTOR_BYTES = 512;
    private static final int PARTITION_TABLE = 446;
    private static final int BOOT_SIGNATURE = 510;
    private static final byte GPT_PARTITION = (byte) 0xee;

    /** The first bytes, in hex, of files that are often mistaken for a supported image. */
    private static final Map<String, String> OTHER_FORMATS = Map.of(
            "1f8b",
            "a gzip archive",
            "fd377a58",
            "an xz archive",
            "28b52ffd",
            "a zstd archive",
            "504b0304",
            "a zip archive",
            "4b444d56",
            "a VMDK image",
            "76686478",
            "a VHDX image",
            "636f6e65",
            "a VHD image",
            "3c3c3c20",
            "a VDI image",
            "3c21",
            "a web page");

    private DiskImage() {}

    /**
     * Returns QEMU's name for the format of an image, or throws {@link VmErrors#IMAGE}.
     *
     * @param checksum {@code sha256:HEX} or {@code sha512:HEX}
     * @param diskBytes the size of the disk that the image must fit on
     */
    public static String check(Path path, @Nullable String checksum, long diskBytes) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            ImageFile file = new ImageFile(channel, channel.size());
            checkFileSize(file.sizeBytes());
            if (checksum != null) {
                verify(path, checksum);
            }
            ByteBuffer header = file.read(0, SECTOR_BYTES, "the first sector");
            boolean isQcow2 = header.getInt(0) == Qcow2.MAGIC;
            long virtualBytes = isQcow2 ? new Qcow2(file, header).check() : checkRaw(file, header);
            if (virtualBytes > diskBytes) {
                long mebibytes = Math.ceilDiv(virtualBytes, 1 << 20);
                throw VmErrors.of(
                        VmErrors.IMAGE,
                        "The image needs a disk of " + mebibytes + "Mi, but the root disk has " + (diskBytes >> 20)
                                + "Mi.",
                        "--disk " + mebibytes + "Mi");
            }
            return isQcow2 ? "qcow2" : "raw";
        }
    }

    public static void checkFileSize(long sizeBytes) {
        if (sizeBytes > VmImage.MAX_FILE_BYTES) {
            throw VmErrors.of(
                    VmErrors.IMAGE,
                    "The image file is larger than the limit of " + (VmImage.MAX_FILE_BYTES >> 30) + "Gi.",
                    "qemu-img convert -c -O qcow2 IMAGE disk.qcow2");
        }
    }

    /** Only the partition table shows how long a raw image should be. */
    private static long checkRaw(ImageFile file, ByteBuffer mbr) throws IOException {
        if (mbr.getShort(BOOT_SIGNATURE) != 0x55aa) {
            String start = HexFormat.of().toHexDigits(mbr.getInt(0));
            String found = OTHER_FORMATS.entrySet().stream()
                    .filter(format -> start.startsWith(format.getKey()))
                    .map(Map.Entry::getValue)
                    .findFirst()
                    .orElse("not a bootable disk");
            throw VmErrors.of(
                    VmErrors.IMAGE,
                    "The image is " + found + ". The accepted formats are qcow2, and raw with an MBR or a GPT.",
                    found.endsWith("archive") ? "unpack it first" : CONVERT);
        }
        mbr.order(ByteOrder.LITTLE_ENDIAN);
        for (int entry = PARTITION_TABLE; entry < BOOT_SIGNATURE; entry += 16) {
            byte type = mbr.get(entry + 4);
            if (type == GPT_PARTITION) {
                long backupSector = file.read(SECTOR_BYTES, SECTOR_BYTES, "the GPT")
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong(32);
                file.require(backupSector * SECTOR_BYTES, SECTOR_BYTES, "the backup GPT");
            } else if (type != 0) {
                file.require(
                        Integer.toUnsignedLong(mbr.getInt(entry + 8)) * SECTOR_BYTES,
                        Integer.toUnsignedLong(mbr.getInt(entry + 12)) * SECTOR_BYTES,
                        "a partition");
            }
        }
        return file.sizeBytes();
    }

    private static void verify(Path path, String expected) throws IOException {
        String algorithm = expected.substring(0, expected.indexOf(':'));
        try (InputStream in = Files.newInputStream(path)) {
            MessageDigest digest = MessageDigest.getInstance(algorithm);
            in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            String actual = algorithm + ":" + HexFormat.of().formatHex(digest.digest());
            if (!actual.equalsIgnoreCase(expected)) {
                throw VmErrors.of(
                        VmErrors.IMAGE,
                        "The image has the checksum " + actual + ", but " + expected + " was expected.",
                        "compare it with the publisher's current checksum");
            }
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalArgumentException("unsupported checksum: " + expected, e);
        }
    }
}
