// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.process.Command;

/** The releases of StateMesh, which are the versions of its Debian package. */
public final class Releases {
    /** A product that was built from source has only a digest. */
    private static final String UNPACKAGED = "0~source.";

    private static final int DIGEST_CHARS = 12;

    private Releases() {}

    public static String installed() throws IOException {
        Product product = Product.running();
        Path file = product.root().resolve("release");
        String digest = product.version();
        return Files.exists(file)
                ? Files.readString(file).strip()
                : UNPACKAGED + digest.substring(0, Math.min(digest.length(), DIGEST_CHARS));
    }

    /** An empty release is older than all others, and those built from source have no order. */
    public static boolean isOlder(String release, String other) {
        return !release.equals(other)
                && !release.startsWith(UNPACKAGED)
                && !other.startsWith(UNPACKAGED)
                && Command.attempt(List.of("dpkg", "--compare-versions", release, "lt", other))
                        .succeeded();
    }
}
