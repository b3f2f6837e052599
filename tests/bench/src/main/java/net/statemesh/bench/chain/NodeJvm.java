// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How a node's process begins: with the product's settings, and with a cache of what it loads, as the product has one.
 *
 * @param cache option of the JVM that writes or reads it
 */
record NodeJvm(String cache, String classPath) {
    private static final String SETTINGS = "product/launcher/src/main/product/jvm/validator.args";

    /** Further options, to look into the nodes. */
    private static final List<String> MORE = Stream.of(
                    System.getProperty("statemesh.bench.chain.jvm", "").split(" ", -1))
            .filter(word -> !word.isBlank())
            .toList();

    /** One without a cache. */
    static NodeJvm plain() {
        return new NodeJvm("-Xshare:auto", System.getProperty("java.class.path"));
    }

    /** One that runs the jars of another release in this folder. */
    static NodeJvm ofRelease(Path jars) {
        URI benchmarks = URI.create(NodeMain.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString());
        return new NodeJvm("-Xshare:auto", Path.of(benchmarks) + File.pathSeparator + jars.resolve("*"));
    }

    /** One that writes the cache when it ends; {@code main} begins its processes. The JVM keeps classes of jars only. */
    static NodeJvm writing(Path file, Class<?> main) throws IOException {
        Path jar = file.resolveSibling(file.getFileName() + ".jar");
        file.toFile().deleteOnExit();
        jar.toFile().deleteOnExit();
        String entry = main.getName().replace('.', '/') + ".class";
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                InputStream in = main.getResourceAsStream(main.getSimpleName() + ".class")) {
            if (in == null) {
                throw new IOException("no class file of " + main);
            }
            out.putNextEntry(new JarEntry(entry));
            in.transferTo(out);
        }
        String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(each -> each.endsWith(".jar"))
                .collect(Collectors.joining(File.pathSeparator));
        return new NodeJvm("-XX:AOTCacheOutput=" + file, jar + File.pathSeparator + libraries);
    }

    /** One that begins with that cache. */
    NodeJvm reading() {
        return new NodeJvm(cache.replace("AOTCacheOutput", "AOTCache"), classPath);
    }

    List<String> command(Class<?> main, String argument) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("@" + Path.of(System.getProperty("statemesh.root"), SETTINGS));
        command.addAll(MORE);
        command.addAll(List.of(cache, "-cp", classPath, main.getName(), argument));
        return command;
    }
}
