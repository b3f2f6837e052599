// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.image;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.process.Command;

/** The part of a JDK that a zone's processes use, linked anew (JEP 220; JEP 493 where the JDK brings no jmods). */
final class JavaRuntime {
    /**
     * What {@code jdeps} finds in the product's jars, but for java.desktop: Jackson can do without, and it would bring libraries of a
     * screen along.
     */
    private static final String MODULES = String.join(
            ",",
            "java.base",
            "java.logging",
            "java.management",
            "java.naming",
            "java.net.http",
            "java.sql",
            "java.xml",
            "jdk.httpserver",
            "jdk.jfr",
            "jdk.management",
            "jdk.net",
            "jdk.unsupported");

    /** Rewrites every class, which takes most of the time. */
    private static final List<String> SMALL = List.of("--strip-java-debug-attributes");

    private static final List<String> QUICK = List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC");

    /** Linking takes seconds of CPU time. On a saturated machine, a second attempt would only start from the beginning. */
    private static final Duration LIMIT = Duration.ofMinutes(15);

    private JavaRuntime() {}

    /**
     * {@code JavaRuntime FOLDER [--quick]} links the runtime of the Debian package, or with {@code --quick} the one that
     * a checkout keeps for its service images.
     */
    public static void main(String[] arguments) {
        link(
                Product.running().javaHome(),
                Path.of(arguments[0]),
                List.of(arguments).contains("--quick") ? QUICK : SMALL);
    }

    /** The one that the product has brought along, else one that is linked into {@code folder}, which does not exist yet. */
    static Path of(Product product, Path folder) {
        return of(product, folder, SMALL);
    }

    /** Returns a slightly larger runtime in a fraction of the time, for an image that a user waits for. */
    static Path quickly(Product product, Path folder) {
        Path packaged = product.root().resolve("runtime");
        return Files.isDirectory(packaged) ? packaged : of(product, folder, QUICK);
    }

    private static Path of(Product product, Path folder, List<String> options) {
        if (product.javaHome().equals(product.root().resolve("java"))) {
            return product.javaHome();
        }
        link(product.javaHome(), folder, options);
        return folder;
    }

    private static void link(Path javaHome, Path folder, List<String> options) {
        Path jlink = javaHome.resolve("bin/jlink");
        if (!Files.isExecutable(jlink)) {
            throw new StateMeshException(
                    LauncherErrors.COMMAND_FAILED,
                    "this Java runtime cannot link another one: " + jlink + " is missing.",
                    "use a JDK 25",
                    "or use an image that is already in a registry: --image REF");
        }
        List<String> command = new ArrayList<>(List.of(
                jlink.toString(),
                "--add-modules",
                MODULES,
                "--no-header-files",
                "--no-man-pages",
                // layers are compressed as a whole, and what is not compressed twice starts faster
                "--compress",
                "zip-0",
                "--output",
                folder.toString()));
        command.addAll(options);
        Command.run(command, "", LIMIT);
    }
}
