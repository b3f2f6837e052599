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
            // This comes first, because the checksum of an error page would not explain anything.
            checkFormat(file);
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

    private static void checkFormat(ImageFile file) throws IOException {
        ByteBuffer start = file.read(0, (int) Math.min(SECTOR_BYTES, file.sizeBytes()), "the first sector");
        boolean isQcow2 = start.limit() >= Integer.BYTES && start.getInt(0) == Qcow2.MAGIC;
        boolean isRaw = start.limit() == SECTOR_BYTES && start.getShort(BOOT_SIGNATURE) == 0x55aa;
        if (!isQcow2 && !isRaw) {
            OtherFormat format = OtherFormat.of(start);
            throw VmErrors.of(
                    VmErrors.IMAGE,
                    "The image is " + format.description()
                            + ". The accepted formats are qcow2, and raw with an MBR or a GPT.",
                    format.remedy());
        }
    }

    /** Only the partition table shows how long a raw image should be. */
    private static long checkRaw(ImageFile file, ByteBuffer mbr) throws IOException {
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
