// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.zip.Deflater;

/**
 * Distributes a site's files over layers by the hash of their paths, so that a change needs only the affected layers to
 * be packed and sent. Already compressed files, such as videos and images, get separate layers.
 */
final class SiteLayers {
    /** The limit for each of the two kinds. Runtimes can mount little more than a hundred layers. */
    static final int MAX_PARTS = 32;

    static final long PART_BYTES = 16L << 20;

    /** The extensions of compressed file formats. */
    private static final Set<String> PACKED = Set.of(
            "7z", "aac", "apk", "apng", "avif", "avi", "br", "bz2", "deb", "dmg", "docx", "epub", "flac", "gif", "gz",
            "heic", "jar", "jfif", "jpeg", "jpg", "jxl", "m2ts", "m4a", "m4v", "mkv", "mov", "mp3", "mp4", "mpeg",
            "mpg", "odp", "ods", "odt", "oga", "ogg", "ogv", "opus", "png", "pptx", "rar", "rpm", "tgz", "weba", "webm",
            "webp", "woff", "woff2", "xlsx", "xz", "zip", "zst");

    private SiteLayers() {}

    /** Returns layers that put the site into the image's folder {@code root}. */
    static List<LayerContents> of(SiteFolder site, String root) {
        List<LayerContents> layers = new ArrayList<>();
        for (boolean packed : new boolean[] {false, true}) {
            List<Map.Entry<String, SiteFolder.Page>> files = site.files().entrySet().stream()
                    .filter(file -> isPacked(file.getKey()) == packed)
                    .toList();
            int parts = parts(files.stream()
                    .mapToLong(file -> file.getValue().sizeBytes())
                    .sum());
            List<LayerContents> own = new ArrayList<>();
            for (int part = 0; part < parts; part++) {
                // Compressing a compressed file again would take minutes and gain nothing.
                own.add(packed ? new LayerContents(Deflater.NO_COMPRESSION) : new LayerContents());
            }
            files.forEach(
                    file -> own.get(part(file.getKey(), parts)).page(root + "/" + file.getKey(), file.getValue()));
            layers.addAll(own);
        }
        return layers;
    }

    /** Returns a power of two, so that a growing site is rarely redistributed. */
    private static int parts(long sizeBytes) {
        return Integer.highestOneBit(Math.clamp(sizeBytes / PART_BYTES, 1, MAX_PARTS));
    }

    private static int part(String path, int parts) {
        // Mix the bits, because similar names have adjacent hash codes.
        return ((path.hashCode() * 0x9E3779B9) >>> Short.SIZE) % parts;
    }

    private static boolean isPacked(String path) {
        return PACKED.contains(path.substring(path.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT));
    }
}
