// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./statemesh} of a checkout that has the rooms of this one, with a build that only says that it was asked. */
class CheckoutScriptTest {
    private static final Path ROOT = Path.of(System.getProperty("statemesh.root"));
    private static final Instant PACKAGED = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    Path checkout;

    @BeforeEach
    void makeCheckout() throws IOException {
        for (String script : List.of("statemesh", "jdk.sh", "pom.xml")) {
            Files.copy(ROOT.resolve(script), checkout.resolve(script));
        }
        for (Path room : rooms()) {
            Files.createDirectories(checkout.resolve(room).resolve("src/main"));
            Files.createFile(checkout.resolve(room).resolve("pom.xml"));
        }
        program("build", "echo packaged");
        program("launcher/target/statemesh/bin/statemesh", "echo started");
        Files.writeString(
                checkout.resolve("launcher/target/statemesh/complete"), System.getProperty("java.home") + "\n");
        packagedIn(checkout.toRealPath());
        try (Stream<Path> all = Files.walk(checkout)) {
            for (Path file : all.toList()) {
                Files.setLastModifiedTime(file, FileTime.from(PACKAGED));
            }
        }
    }

    private void packagedIn(Path folder) throws IOException {
        Files.writeString(
                checkout.resolve("launcher/target/statemesh/classpath"),
                folder + "/launcher/target/statemesh/lib/a.jar\n");
    }

    /** Those that the product is made of. */
    private static List<Path> rooms() throws IOException {
        try (Stream<Path> poms = Files.find(ROOT, 3, (path, file) -> path.endsWith("pom.xml"))) {
            return poms.map(pom -> ROOT.relativize(pom.getParent()))
                    .filter(room -> room.getNameCount() == 2 && !room.startsWith("tests") && !room.startsWith(".mvn"))
                    .toList();
        }
    }

    private void program(String name, String line) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + line + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void changeInAnyRoomOfTheProductMakesANewPackage() throws Exception {
        assertThat(start()).isEqualTo("started\n");
        assertThat(rooms()).contains(Path.of("chain/validator"), Path.of("chain/contracts"), Path.of("zone/master"));
        for (Path room : rooms()) {
            Path source = checkout.resolve(room).resolve("src/main/solidity/Changed.sol");
            Files.createDirectories(source.getParent());
            Files.createFile(source);
            assertThat(start()).as("%s", room).endsWith("packaged\nstarted\n");
            Files.delete(source);
        }
    }

    @Test
    void checkoutThatWasMovedMakesANewPackage() throws Exception {
        packagedIn(Path.of("/elsewhere"));

        assertThat(start()).endsWith("packaged\nstarted\n");
    }

    private String start() throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder("bash", checkout.resolve("statemesh").toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().remove("STATEMESH_NO_BUILD");
        SystemProgram.Result ended =
                SystemProgram.of(builder.redirectErrorStream(true)).run();
        assertThat(ended.exitCode()).as(ended.output()).isZero();
        return ended.output();
    }
}
