// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.AtomicFile;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Writes an image as a tar archive in the OCI image layout 1.0, which {@code skopeo copy oci-archive:FILE} and
 * containerd can read.
 */
public final class OciArchive {
    private static final String BLOBS = "blobs/sha256/";
    private static final int HASH_START = "sha256:".length();

    private OciArchive() {}

    /** Creates or replaces the file atomically. */
    public static void write(OciImage image, String reference, Path file) {
        ImageReference name = ImageReference.parse(reference);
        try {
            AtomicFile.replace(file, out -> pack(image, name.tag(), out));
        } catch (IOException e) {
            throw new StateMeshException(
                    ImageErrors.FOLDER,
                    "Cannot write the image to '" + file + "'.",
                    List.of(String.valueOf(e)),
                    List.of("check that the folder exists and has free space"),
                    e);
        }
    }

    private static void pack(OciImage image, String tag, OutputStream out) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            add(tar, "oci-layout", "{\"imageLayoutVersion\":\"1.0.0\"}".getBytes(StandardCharsets.US_ASCII));
            add(tar, "index.json", OciJson.index(image.manifest(), tag));
            for (byte[] blob : List.of(image.manifest(), image.config())) {
                add(tar, path(Digest.of(blob)), blob);
            }
            for (Layer layer : image.layers()) {
                tar.putArchiveEntry(LayerPacking.file(path(layer.digest()), layer.sizeBytes()));
                try (InputStream content = Files.newInputStream(layer.file())) {
                    content.transferTo(tar);
                }
                tar.closeArchiveEntry();
            }
        }
    }

    private static void add(TarArchiveOutputStream tar, String path, byte[] content) throws IOException {
        tar.putArchiveEntry(LayerPacking.file(path, content.length));
        tar.write(content);
        tar.closeArchiveEntry();
    }

    private static String path(Digest digest) {
        return BLOBS + digest.value().substring(HASH_START);
    }
}
