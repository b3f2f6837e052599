// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.input;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.regex.Pattern;

/** A kind of file that is often mistaken for a supported image. */
record OtherFormat(Pattern start, String description, String remedy) {
    private static final String UNPACK = "unpack it first";
    private static final String UNPACK_OVA =
            "unpack the appliance with tar, and run: qemu-img convert -O qcow2 DISK.vmdk disk.qcow2";
    private static final String DOWNLOAD = "check that the address leads to the image itself and needs no sign-in";

    /** The first match counts, and the last entry matches every file. */
    private static final List<OtherFormat> ALL = List.of(
            format("\\z", "an empty file", "download or copy the image again"),
            format("\\x1f\\x8b", "a gzip archive", UNPACK),
            format("\\xfd7zXZ", "an xz archive", UNPACK),
            format("\\x28\\xb5\\x2f\\xfd", "a zstd archive", UNPACK),
            format("BZh\\d", "a bzip2 archive", UNPACK),
            format("7z\\xbc\\xaf", "a 7z archive", UNPACK),
            format("PK\\x03\\x04", "a zip archive", UNPACK),
            format(
                    "(?=[^\\x00]*\\.(ovf|vmdk|mf)\\x00).{257}ustar",
                    "an OVA archive, which holds VMDK disks",
                    UNPACK_OVA),
            format(".{257}ustar", "a tar archive", UNPACK),
            format("KDMV|# Disk DescriptorFile", "a VMDK image", DiskImage.CONVERT),
            format("vhdxfile", "a VHDX image", DiskImage.CONVERT),
            format("conectix", "a VHD image", DiskImage.CONVERT),
            format("<<< ", "a VDI image", DiskImage.CONVERT),
            format("<\\?xml.*/ovf/", "an OVF descriptor", "run: qemu-img convert -O qcow2 DISK.vmdk disk.qcow2"),
            format("(\\xef\\xbb\\xbf)?\\s*<[!?a-zA-Z]", "an HTML or XML document, such as an error page", DOWNLOAD),
            format("version https://git-lfs", "a Git LFS pointer", "git lfs pull"),
            format("[^\\x00-\\x08\\x0e-\\x1f]+\\z", "a text file", DOWNLOAD),
            format(".{1,511}\\z", "too short to be a disk", "download or copy the image again"),
            format("", "not a bootable disk", DiskImage.CONVERT));

    /** Recognizes a file by its first 512 bytes, or by all of a shorter one. */
    static OtherFormat of(ByteBuffer start) {
        CharSequence text = ISO_8859_1.decode(start);
        return ALL.stream()
                .filter(format -> format.start.matcher(text).lookingAt())
                .findFirst()
                .orElseThrow();
    }

    private static OtherFormat format(String start, String description, String remedy) {
        return new OtherFormat(Pattern.compile(start, Pattern.DOTALL), description, remedy);
    }
}
