// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Copies the classes of a node's mesh process into one jar, because an AOT cache covers neither folders nor signed jars. */
final class MeshJar {
    private static final List<String> CONTENT = List.of(
            "net/statemesh/mesh",
            "net/statemesh/machine",
            "net/statemesh/daemon",
            "net/statemesh/api/error",
            "com/fasterxml/jackson/annotation",
            "com/fasterxml/jackson/core",
            "com/fasterxml/jackson/databind",
            "org/bouncycastle",
            "org/slf4j",
            "META-INF/services/org.slf4j.spi.SLF4JServiceProvider");

    private MeshJar() {}

    static void write(Path file) throws IOException {
        Set<String> written = new HashSet<>();
        try (ZipOutputStream jar = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            jar.setLevel(Deflater.NO_COMPRESSION);
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                Path source = Path.of(entry);
                if (Files.isRegularFile(source)) {
                    try (FileSystem archive = FileSystems.newFileSystem(source)) {
                        copy(archive.getPath("/"), jar, written);
                    }
                } else {
                    copy(source, jar, written);
                }
            }
        }
    }

    /** The first file of a name wins, as on the class path. */
    private static void copy(Path root, ZipOutputStream jar, Set<String> written) throws IOException {
        for (Path start :
                CONTENT.stream().map(root::resolve).filter(Files::exists).toList()) {
            try (Stream<Path> files = Files.walk(start)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String name = root.relativize(file).toString();
                    if (written.add(name)) {
                        jar.putNextEntry(new ZipEntry(name));
                        Files.copy(file, jar);
                    }
                }
            }
        }
    }
}
