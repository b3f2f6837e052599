// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The files of the checkout, without build output and test code. */
final class Repository {
    static final Path ROOT =
            Path.of(System.getProperty("statemesh.root")).toAbsolutePath().normalize();

    private static final Set<String> BUILD_OUTPUT = Set.of("target", "node_modules");
    private static final long MAX_FILE_BYTES = 1 << 20;
    private static final List<Path> FILES = walk();

    private Repository() {}

    /** All Markdown files. */
    static List<Path> pages() {
        return FILES.stream().filter(Repository::isPage).toList();
    }

    /** Everything else: code, scripts and configuration. */
    static List<Path> sources() {
        return FILES.stream().filter(file -> !isPage(file)).toList();
    }

    /** Bytes that are not UTF-8 are replaced, so any file can be searched. */
    static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String name(Path file) {
        return ROOT.relativize(file).toString();
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }

    private static boolean isSkipped(Path folder) {
        String name = String.valueOf(folder.getFileName());
        boolean hidden = name.startsWith(".") && !name.equals(".ci");
        return !folder.equals(ROOT) && (hidden || BUILD_OUTPUT.contains(name) || folder.endsWith("src/test"));
    }

    private static List<Path> walk() {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    return isSkipped(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (attributes.isRegularFile() && attributes.size() <= MAX_FILE_BYTES) {
                        files.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files.stream().sorted().toList();
    }
}
