// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.AtomicFile;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Writes the zip file of the portable CLI (ADR 111). */
public final class PortableArchive {
    private static final String TOP = "statemesh/";
    private static final Pattern NEEDED_JAR = Pattern.compile("(?m)-> (?:.*/)?([^/\\s]+\\.jar)$");

    /** These are found at run time, so no class refers to them. */
    private static final List<String> PROVIDERS = List.of("slf4j-jdk14-");

    private PortableArchive() {}

    /** {@code PortableArchive LIB_FOLDER REPOSITORY ZIP_FILE} */
    public static void main(String[] arguments) throws IOException {
        Path repository = Path.of(arguments[1]);
        Path launchers = repository.resolve("product/packages/portable");
        List<Path> jars = jars(Path.of(arguments[0]));
        AtomicFile.replace(Path.of(arguments[2]), file -> {
            try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(file)) {
                add(zip, "bin/statemesh", Files.readAllBytes(launchers.resolve("statemesh")), 0755);
                // cmd.exe misreads labels and blocks in a file with Unix line ends.
                String batch =
                        Files.readString(launchers.resolve("statemesh.cmd")).replaceAll("\\R", "\r\n");
                add(zip, "bin/statemesh.cmd", batch.getBytes(UTF_8), 0644);
                add(zip, "jvm.args", Files.readAllBytes(launchers.resolve("jvm.args")), 0644);
                add(zip, "LICENSE", Files.readAllBytes(repository.resolve("LICENSE")), 0644);
                for (Path jar : jars) {
                    add(zip, "lib/" + jar.getFileName(), Files.readAllBytes(jar), 0644);
                }
            }
        });
    }

    /** The CLI's jar, and those with a class that it can reach. */
    private static List<Path> jars(Path lib) throws IOException {
        List<Path> all;
        try (Stream<Path> files = Files.list(lib)) {
            all = files.sorted().toList();
        }
        Path cli = all.stream()
                .filter(jar -> name(jar).startsWith("cli-"))
                .findFirst()
                .orElseThrow(() -> new NoSuchFileException(lib + "/cli-*.jar"));
        StringWriter report = new StringWriter();
        PrintWriter out = new PrintWriter(report, true);
        String classPath = all.stream().map(Path::toString).collect(Collectors.joining(":"));
        int status = ToolProvider.findFirst("jdeps")
                .orElseThrow(() -> new IOException("this Java has no jdeps; use a JDK"))
                .run(
                        out,
                        out,
                        "-summary",
                        "--recursive",
                        "--multi-release",
                        "base",
                        "--ignore-missing-deps",
                        "-cp",
                        classPath,
                        cli.toString());
        if (status != 0) {
            throw new IOException("jdeps failed: " + report);
        }
        Set<String> needed = NEEDED_JAR
                .matcher(report.toString())
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
        return all.stream()
                .filter(jar -> jar.equals(cli)
                        || needed.contains(name(jar))
                        || PROVIDERS.stream().anyMatch(name(jar)::startsWith))
                .toList();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static void add(ZipArchiveOutputStream zip, String name, byte[] content, int mode) throws IOException {
        ZipArchiveEntry entry = new ZipArchiveEntry(TOP + name);
        entry.setUnixMode(UnixStat.FILE_FLAG | mode);
        zip.putArchiveEntry(entry);
        zip.write(content);
        zip.closeArchiveEntry();
    }
}
