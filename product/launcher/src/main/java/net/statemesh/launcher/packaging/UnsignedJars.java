// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.packaging;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import net.statemesh.machine.AtomicFile;

/**
 * {@code UnsignedJars FOLDER} removes the signatures from the JAR files in a folder. An AOT cache leaves out signed classes, so every process would
 * verify Bouncy Castle's signature when it starts. A file whose content does not match its signature fails the packaging.
 */
public final class UnsignedJars {
    private static final Pattern SIGNATURE = Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)");

    /** A runtime that lacks one of the JDK's security providers starts all providers that are listed here to look for it. */
    private static final String SECURITY_PROVIDERS = "META-INF/services/java.security.Provider";

    private UnsignedJars() {}

    public static void main(String[] arguments) throws IOException {
        for (Path jar : JarFiles.in(Path.of(arguments[0]))) {
            removeSignature(jar);
        }
    }

    private static void removeSignature(Path jar) throws IOException {
        try (JarFile from = new JarFile(jar.toFile())) {
            if (from.stream().noneMatch(UnsignedJars::isSignature)) {
                return;
            }
            AtomicFile.replace(jar, out -> {
                try (JarOutputStream to = new JarOutputStream(out)) {
                    for (JarEntry entry : Collections.list(from.entries())) {
                        if (!isSignature(entry) && !entry.getName().equals(SECURITY_PROVIDERS)) {
                            copy(from, entry, to);
                        }
                    }
                }
            });
        }
    }

    private static boolean isSignature(JarEntry entry) {
        return SIGNATURE.matcher(entry.getName()).matches();
    }

    private static void copy(JarFile from, JarEntry entry, JarOutputStream to) throws IOException {
        to.putNextEntry(JarFiles.entryLike(entry));
        try (InputStream content = from.getInputStream(entry)) {
            if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                // Its other sections have the digest of each file.
                Manifest manifest = new Manifest(content);
                manifest.getEntries().clear();
                manifest.write(to);
            } else {
                content.transferTo(to);
            }
        }
    }
}
