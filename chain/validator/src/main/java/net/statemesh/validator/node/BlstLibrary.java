// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;
import supranational.blst.P1;

/** Loads the native code of the BLS and KZG precompiles when a node starts, so that an operator learns of a problem before a block needs it. */
final class BlstLibrary {
    private static final Path MAPPINGS = Path.of("/proc/self/maps");

    private BlstLibrary() {}

    static synchronized void load() {
        try {
            P1.generator();
            removeUnpackedFile();
        } catch (LinkageError e) {
            LoggerFactory.getLogger(BlstLibrary.class)
                    .error(
                            "event=blst-unavailable problem=\"this node will stop at the first block that uses a BLS or KZG precompile\" remedy=\"add -Djava.io.tmpdir=DIR to JDK_JAVA_OPTIONS, where DIR is writable and not mounted noexec\"",
                            e);
        } catch (IOException _) {
            // jblst still removes its file when the process ends normally.
        }
    }

    /** jblst unpacks the library into a directory that it does not disclose, and that would stay if the process were killed. */
    private static void removeUnpackedFile() throws IOException {
        for (String mapping : Files.readAllLines(MAPPINGS)) {
            if (mapping.matches(".*/blst@\\d+/libblst\\.so")) {
                Path file = Path.of(mapping.substring(mapping.indexOf('/')));
                Files.delete(file);
                Files.delete(file.resolveSibling(""));
                return;
            }
        }
    }
}
