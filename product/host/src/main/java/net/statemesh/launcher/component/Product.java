// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.component;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.launcher.shared.SharedProcess;

/**
 * The packaged product: {@code lib/} (jars), {@code jvm/} (options per role), {@code aot/} (caches per role).
 *
 * @param root its folder
 * @param javaHome the Java runtime that the caches were made with
 * @param classPath of every process
 */
public record Product(Path root, Path javaHome, String classPath) {
    public static final String ROOT_PROPERTY = "statemesh.product";
    private static final String MAIN = "net.statemesh.launcher.Main";

    /** It needs few classes, and a process loads all classes of its cache, so it shares the smallest one. */
    private static final String SUPERVISOR = "supervisor";

    /** The roles that use the cache of another role, which loads most of their classes. */
    private static final Map<String, String> TRAINED_AS =
            Map.of(SharedProcess.MACHINE.role(), "agent", "volume-controller", "storage");

    /** The product that this process was started from. */
    public static Product running() {
        return new Product(
                Path.of(System.getProperty(ROOT_PROPERTY, ".")).toAbsolutePath().normalize(),
                Path.of(System.getProperty("java.home", "")),
                System.getProperty("java.class.path", ""));
    }

    /** Digest of its jars, which its assembly wrote; empty where it was not assembled. */
    public String version() throws IOException {
        Path file = root.resolve("version");
        return Files.exists(file) ? Files.readString(file).strip() : "";
    }

    /** Command of a Java process of the zone; needs the environment variable CLASSPATH. */
    public List<String> command(String role, Path config) {
        return command(
                List.of(role, "--config", config.toString()),
                config.toAbsolutePath().resolveSibling(""));
    }

    /** Returns the command of {@code run WORDS}, which unpacks native libraries into {@code workFolder}. */
    List<String> command(List<String> words, Path workFolder) {
        String role = words.getFirst();
        List<String> command = new ArrayList<>();
        command.add(javaHome.resolve("bin/java").toString());
        Path options = root.resolve("jvm").resolve(role + ".args");
        command.add("@" + (Files.exists(options) ? options : options.resolveSibling("cli.args")));
        command.addAll(cacheOptions(role));
        // careful machines let nothing run that lies in /tmp, where Netty unpacks its libraries otherwise
        command.add("-Dio.netty.native.workdir=" + workFolder);
        command.addAll(List.of("-D" + ROOT_PROPERTY + "=" + root, MAIN, "run"));
        command.addAll(words);
        return command;
    }

    /** As in {@code bin/statemesh}, the roles without a cache of their own share the pages of one that is not relocated. */
    private List<String> cacheOptions(String role) {
        Path own = root.resolve("aot").resolve(TRAINED_AS.getOrDefault(role, role) + ".aot");
        Path shared = own.resolveSibling(role.equals(SUPERVISOR) ? "tower.aot" : "controllers.aot");
        if (!cachesFit()) {
            return List.of();
        }
        if (Files.exists(own)) {
            return List.of("-XX:AOTCache=" + own);
        }
        return Files.exists(shared)
                ? List.of("-XX:AOTCache=" + shared, "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0")
                : List.of();
    }

    /** Whether the caches were made on a processor like this one, as {@code bin/caches.sh} tells it: on another one they end Java. */
    private boolean cachesFit() {
        try (Stream<String> processor = Files.lines(Path.of("/proc/cpuinfo"))) {
            List<String> flags =
                    processor.filter(line -> line.startsWith("flags")).limit(1).toList();
            return flags.equals(Files.readAllLines(root.resolve("aot/processor")));
        } catch (IOException e) {
            return false; // they are being made
        }
    }
}
