// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code ./statemesh} in a checkout that has this repository's modules, and whose build only says that it was called. */
class CheckoutScriptTest {
    private static final FileTime PACKAGED = FileTime.from(Instant.parse("2026-01-01T00:00:00Z"));
    private static final String PRODUCT = "launcher/target/statemesh/";

    private Checkout checkout;

    @BeforeEach
    void createPackagedCheckout(@TempDir Path folder) throws IOException {
        checkout = new Checkout(folder);
        for (Path module : modules()) {
            Files.createDirectories(checkout.root.resolve(module).resolve("src/main"));
            Files.createFile(checkout.root.resolve(module).resolve("pom.xml"));
            Files.createFile(checkout.root.resolve(module).resolve("src/main/Source"));
        }
        checkout.program("build", "echo packaged");
        checkout.program("bin/mvn", "exit 1");
        checkout.program(PRODUCT + "bin/statemesh", "echo started");
        Files.writeString(checkout.root.resolve(PRODUCT + "complete"), System.getProperty("java.home") + "\n");
        packagedIn(checkout.root);
        markAsPackaged();
    }

    @Test
    @Tag("slow")
    void changeInAnyModuleOfTheProductPackagesItAgain() throws Exception {
        assertThat(modules()).contains(Path.of("chain/validator"), Path.of("chain/contracts"), Path.of("zone/master"));
        for (Path module : modules()) {
            assertThat(start()).isEqualTo("started\n");
            Files.writeString(checkout.root.resolve(module).resolve("src/main/Source"), "changed");
            assertThat(start()).as("%s", module).endsWith("packaged\nstarted\n");
            markAsPackaged();
        }
    }

    @Test
    void deletedSourcePackagesTheProductAgain() throws Exception {
        Files.delete(checkout.root.resolve("zone/master/src/main/Source"));

        assertThat(start()).endsWith("packaged\nstarted\n");
    }

    @Test
    void changedLibraryOfTheConsolePackagesTheProductAgain() throws Exception {
        Files.writeString(checkout.root.resolve("clients/console/package-lock.json"), "{}");

        assertThat(start()).endsWith("packaged\nstarted\n");
    }

    @Test
    void olderNodeIsRefusedBeforeTheBuild() throws Exception {
        Files.delete(checkout.root.resolve(PRODUCT + "complete"));
        checkout.variables.put("HOME", checkout.root.toString());
        checkout.program("bin/node", "echo v18.19.0");

        SystemProgram.Result result = checkout.run("./statemesh");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output())
                .contains("requires Node.js 26 or later", "v18.19.0")
                .doesNotContain("packaged");
    }

    @ParameterizedTest
    @CsvSource({"npm,Node.js (none) and npm v26.0.0", "node,Node.js v26.0.0 and npm (none)"})
    void machineWithOnlyNodeOrOnlyNpmIsRefused(String program, String found) throws Exception {
        checkout.variables.put("HOME", checkout.root.toString());
        checkout.program("bin/" + program, "echo v26.0.0");

        SystemProgram.Result result = checkout.runWith("jdk.sh", ". scripts/node.sh; PATH=$PWD/bin; require_node");

        assertThat(result.exitCode()).isEqualTo(1);
        assertThat(result.output()).contains("requires Node.js 26 or later", found);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".nvm/versions/node/v%s",
                ".local/share/fnm/node-versions/v%s/installation",
                ".local/share/mise/installs/node/%s",
                ".asdf/installs/nodejs/%s",
                ".volta/tools/image/node/%s"
            })
    void nodeOfTheUserWhoCalledSudoIsFound(String installation) throws Exception {
        checkout.variables.put("SUDO_UID", "1000");
        checkout.program("bin/getent", "echo user:x:1000:1000::$PWD/home:/bin/sh");
        checkout.program("bin/node", "echo v18.19.0");
        for (String version : List.of("24.1.0", "26.0.0", "9.11.2")) {
            checkout.program("home/" + installation.formatted(version) + "/bin/node", "echo v" + version);
        }

        SystemProgram.Result result = checkout.runWith("jdk.sh", ". scripts/node.sh; require_node; env node --version");

        assertThat(result.output()).isEqualTo("v26.0.0\n");
    }

    @Test
    void movedCheckoutIsPackagedAgain() throws Exception {
        packagedIn(Path.of("/elsewhere"));

        assertThat(start()).endsWith("packaged\nstarted\n");
    }

    @Test
    void upWithoutRootIsRefusedBeforeTheBuild() throws Exception {
        Files.delete(checkout.root.resolve(PRODUCT + "complete"));
        checkout.program("bin/id", "echo 1000");

        SystemProgram.Result result = checkout.run("./statemesh up --detach");

        assertThat(result.exitCode()).isEqualTo(4);
        assertThat(result.output()).contains("sudo ./statemesh up --detach").doesNotContain("packaged");
    }

    @Test
    void upWithoutCapabilitiesIsRefusedAndNamesThem() throws Exception {
        checkout.program("bin/id", "echo 0");

        SystemProgram.Result result = checkout.runWith(
                "machine.sh", "has_capability() { [ $1 != 21 ]; }; require_zone_privileges './statemesh up'");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output())
                .contains("CAP_SYS_ADMIN", "privileged container")
                .doesNotContain("CAP_NET_ADMIN");
    }

    @Test
    void macOsIsRefusedBeforeTheBuild() throws Exception {
        Files.delete(checkout.root.resolve(PRODUCT + "complete"));
        checkout.program("bin/uname", "echo Darwin arm64");

        SystemProgram.Result result = checkout.run("./statemesh up");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output()).contains("Darwin arm64", "virtual machine").doesNotContain("packaged");
    }

    @Test
    void onlyTheFirstUpTrainsCachesAndNoTrainingFollowsIt() throws Exception {
        allowTraining("grep -m 1 ^flags /proc/cpuinfo > \"$1/aot/processor\"");

        assertThat(checkout.run("./statemesh up").output())
                .containsSubsequence("trained cli controllers storage", "started");
        assertThat(checkout.run("./statemesh up").output()).isEqualTo("started\n");
        assertThat(checkout.root.resolve(PRODUCT + "aot/training.pid")).isEmptyFile();
        assertThat(checkout.root.resolve(PRODUCT + "aot/training.log")).doesNotExist();
        assertThat(checkout.runWith("product.sh", "train_now").output()).contains("trained \n");
    }

    @Test
    void zoneStartsAlthoughTheTrainingFails() throws Exception {
        allowTraining("exit 1");

        SystemProgram.Result result = checkout.run("./statemesh up");

        assertThat(result.exitCode()).isZero();
        assertThat(result.output()).containsSubsequence("trained", "started");
    }

    /** The training prints its roles, and then runs the given command. */
    private void allowTraining(String then) throws IOException {
        String scripts = "product/launcher/src/main/product/";
        checkout.variables.remove("STATEMESH_NO_TRAINING");
        checkout.program("bin/id", "echo 0");
        checkout.program(scripts + "train", "(shift; echo \"trained $*\"); " + then);
        Files.createDirectory(checkout.root.resolve(PRODUCT + "aot"));
        Files.copy(
                Checkout.REPOSITORY.resolve(scripts + "bin/caches.sh"),
                checkout.root.resolve(PRODUCT + "bin/caches.sh"));
        markAsPackaged();
    }

    private void packagedIn(Path folder) throws IOException {
        Files.writeString(checkout.root.resolve(PRODUCT + "classpath"), folder + "/" + PRODUCT + "lib/a.jar\n");
    }

    private void markAsPackaged() throws IOException {
        try (Stream<Path> all = Files.walk(checkout.root)) {
            for (Path file : all.toList()) {
                Files.setLastModifiedTime(file, PACKAGED);
            }
        }
    }

    /** Returns the modules that the product is made of. */
    private static List<Path> modules() throws IOException {
        try (Stream<Path> poms = Files.find(Checkout.REPOSITORY, 3, (path, _) -> path.endsWith("pom.xml"))) {
            return poms.map(pom -> Checkout.REPOSITORY.relativize(pom.getParent()))
                    .filter(module ->
                            module.getNameCount() == 2 && !module.startsWith("tests") && !module.startsWith(".mvn"))
                    .toList();
        }
    }

    private String start() throws IOException, InterruptedException {
        SystemProgram.Result result = checkout.run("./statemesh");
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
