// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

/** What Netty would unpack from its jars at every start: an image has it unpacked, so that its root can be read-only. */
final class NativeLibraries {
    private static final String FOLDER = "META-INF/native/";

    private NativeLibraries() {}

    /** Writes those for this machine's architecture into {@code folder}; gives the files. */
    static List<Path> unpack(List<Path> jars, Path folder) throws IOException {
        String suffix = System.getProperty("os.arch").equals("aarch64") ? "_aarch_64.so" : "_x86_64.so";
        List<Path> unpacked = new ArrayList<>();
        for (Path jar : jars) {
            try (JarFile file = new JarFile(jar.toFile())) {
                for (JarEntry entry : file.stream().toList()) {
                    if (entry.getName().startsWith(FOLDER) && entry.getName().endsWith(suffix)) {
                        Path library = folder.resolve(entry.getName().substring(FOLDER.length()));
                        try (InputStream content = file.getInputStream(entry)) {
                            Files.copy(content, library);
                        }
                        unpacked.add(library);
                    }
                }
            }
        }
        return unpacked;
    }
}
