// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the maintainer scripts on an enrolled node in a temporary folder, with programs that only record their arguments. */
class DebianScriptsTest {
    private static final Path PACKAGES = Checkout.REPOSITORY.resolve("product/packages");
    private static final List<String> COMPONENTS = List.of("mesh", "network", "node-service", "tower");
    private static final String SHARED = "statemesh-machine-components.service";
    private static final String RESTART = "deb-systemd-invoke try-restart ";
    private static final String UNRELATED =
            "statemesh-master.service statemesh-validator.service statemesh-attester.service";

    private Checkout machine;
    private Path units;

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        machine = new Checkout(folder);
        units = machine.root.resolve("etc/systemd/system");
        for (String each :
                List.of("etc/systemd/system/multi-user.target.wants", "etc/statemesh/node", "run/systemd/system")) {
            Files.createDirectories(machine.root.resolve(each));
        }
        for (String each : List.of(
                "bin/deb-systemd-helper",
                "bin/deb-systemd-invoke",
                "bin/systemd-sysusers",
                "usr/lib/statemesh/bin/stop-node")) {
            recording(each, "");
        }
        recording("bin/systemctl", "[ $1 != is-active ] || cat $2.state 2>/dev/null || echo active");
        recording(
                "usr/bin/statemesh",
                "cd etc/systemd/system; shift 2; for name; do ln -sf " + SHARED + " statemesh-$name.service; done");
        for (String name : List.of("kubelet", "storage")) {
            generate("statemesh-" + name + ".service");
        }
    }

    @Test
    void upgradeMergesTheRunningComponentsAndRestartsNothingElse() throws Exception {
        separateUnits();
        Files.writeString(machine.root.resolve("statemesh-tower.service.state"), "inactive");
        Files.writeString(machine.root.resolve("statemesh-mesh.service.state"), "activating");

        assertThat(run("postinst", "configure 1"))
                .filteredOn(call -> call.contains("start "))
                .containsExactly(
                        "statemesh host start mesh network node-service",
                        RESTART + "statemesh-tower.service " + UNRELATED,
                        "deb-systemd-invoke start statemesh-caches.service");
    }

    @Test
    void triggerRestartsContainerdOnlyAfterItsExecutableWasReplaced() throws Exception {
        recording("bin/systemctl", "case $* in *containerd*) echo 7 ;; *) echo 0 ;; esac");
        recording("usr/bin/containerd", "");
        Path link = Files.createDirectories(machine.root.resolve("proc/7")).resolve("exe");
        Files.createSymbolicLink(link, machine.root.resolve("usr/bin/containerd"));
        assertThat(run("postinst", "triggered")).noneMatch(call -> call.startsWith(RESTART));

        Files.delete(link);
        Files.createSymbolicLink(link, machine.root.resolve("usr/bin/containerd (deleted)"));
        assertThat(run("postinst", "triggered"))
                .filteredOn(call -> call.startsWith(RESTART))
                .containsExactly(RESTART + "statemesh-containerd.service");
    }

    @Test
    void triggerRestartsPatroniAfterPostgresWasReplaced() throws Exception {
        recording("usr/bin/postgres", "");
        Path process = Files.createDirectories(machine.root.resolve("proc/8"));
        Files.createSymbolicLink(process.resolve("exe"), machine.root.resolve("usr/bin/postgres (deleted)"));
        Files.writeString(process.resolve("cgroup"), "0::/system.slice/postgresql.service\n");
        assertThat(run("postinst", "triggered")).noneMatch(call -> call.startsWith(RESTART));

        Files.writeString(process.resolve("cgroup"), "0::/system.slice/statemesh-postgres.service\n");
        assertThat(run("postinst", "triggered")).containsOnlyOnce(RESTART + "statemesh-postgres.service");
    }

    @Test
    void failedMergeRestartsTheOldUnitsAndDoesNotFailTheInstallation() throws Exception {
        separateUnits();
        recording("usr/bin/statemesh", "exit 2");

        assertThat(run("postinst", "configure 1"))
                .anyMatch(call -> call.startsWith(RESTART) && call.contains("statemesh-mesh.service"));
    }

    @Test
    void policyThatForbidsRestartsAlsoForbidsTheMerge() throws Exception {
        separateUnits();
        recording("usr/sbin/policy-rc.d", "exit 101");

        assertThat(run("postinst", "configure 1")).noneMatch(call -> call.startsWith("statemesh "));
    }

    @Test
    void laterUpgradeRestartsTheSharedProcessOnceAndNamesNoAlias() throws Exception {
        sharedUnit();

        assertThat(run("postinst", "configure 1"))
                .contains(RESTART + UNRELATED + " " + SHARED)
                .noneMatch(call -> call.startsWith("statemesh ") || namesAnAlias(call));
    }

    @Test
    void controlMachineWaitsForZoneUpgrade() throws Exception {
        sharedUnit();
        Files.createFile(Files.createDirectories(machine.root.resolve("var/lib/statemesh/zone"))
                .resolve("control.json"));

        assertThat(run("postinst", "configure 1"))
                .contains(RESTART + UNRELATED)
                .noneMatch(call -> call.contains("start") && call.contains(SHARED));
    }

    @Test
    void removalKeepsTheAliasesForTheNextInstallation() throws Exception {
        sharedUnit();
        String generated = "statemesh-kubelet.service " + SHARED + " statemesh-storage.service";

        assertThat(run("prerm", "remove"))
                .contains("systemctl stop " + generated)
                .noneMatch(call -> call.contains("disable"));
        assertThat(units.resolve("multi-user.target.wants")).isEmptyDirectory();
        assertThat(units.resolve("statemesh-tower.service")).isSymbolicLink();

        assertThat(run("postinst", "configure 1"))
                .contains("systemctl enable --now " + generated)
                .noneMatch(DebianScriptsTest::namesAnAlias);
    }

    @Test
    void installationAfterTheRemovalOfAnEarlierReleaseMergesAllComponents() throws Exception {
        separateUnits();
        run("prerm", "remove");

        assertThat(run("postinst", "configure 1"))
                .endsWith(
                        "statemesh host start mesh network node-service tower",
                        "systemctl enable --now statemesh-kubelet.service statemesh-storage.service");
    }

    @Test
    void purgeLeavesOnlyWhatTheAdministratorHasMasked() throws Exception {
        sharedUnit();
        Path masked = Files.createSymbolicLink(units.resolve("statemesh-master.service"), Path.of("/dev/null"));

        run("postrm", "purge");

        try (Stream<Path> left = Files.walk(units)) {
            assertThat(left.filter(file -> !Files.isDirectory(file))).containsExactly(masked);
        }
    }

    /** The drop-ins of an alias apply to the unit that it names. */
    @Test
    void towerIsConfinedWithoutADropInAndNoComponentHasOne() throws Exception {
        SystemProgram.Result result = machine.run("set -e; here='" + PACKAGES
                + "' tree=tree; . <(sed -n '/^add_units()/,/^}/p' \"$here/deb\"); add_units");
        Path packaged = machine.root.resolve("tree/lib/systemd/system");

        assertThat(result.succeeded()).as(result.output()).isTrue();
        assertThat(packaged.resolve("statemesh-tower.service")).content().contains("\nProtectSystem=strict\n");
        try (Stream<Path> files = Files.list(packaged)) {
            assertThat(files.filter(Files::isDirectory)
                            .map(folder -> folder.getFileName().toString()))
                    .allMatch(name -> name.matches("statemesh-(master|validator|attester|caches)\\.service\\.d"));
        }
    }

    private static boolean namesAnAlias(String call) {
        return COMPONENTS.stream().anyMatch(name -> call.contains("statemesh-" + name + ".service"));
    }

    private void separateUnits() throws IOException {
        for (String name : COMPONENTS) {
            generate("statemesh-" + name + ".service");
        }
    }

    private void sharedUnit() throws IOException {
        generate(SHARED);
        for (String name : COMPONENTS) {
            Files.createSymbolicLink(units.resolve("statemesh-" + name + ".service"), Path.of(SHARED));
        }
    }

    private void generate(String unit) throws IOException {
        Files.createSymbolicLink(
                units.resolve("multi-user.target.wants").resolve(unit),
                Files.writeString(units.resolve(unit), "# StateMesh replaces this file.\n"));
    }

    private void recording(String program, String then) throws IOException {
        machine.program(program, "echo \"${0##*/} $*\" >> calls\n" + then);
    }

    /** Moves all paths of a script into the temporary folder, runs it, and returns the recorded calls. */
    private List<String> run(String script, String arguments) throws IOException, InterruptedException {
        String text = Files.readString(PACKAGES.resolve("debian").resolve(script))
                .replace("@UNITS@", "statemesh-kubelet.service statemesh-tower.service")
                .replace("#FOLDERS#", Files.readString(PACKAGES.resolve("programs/folders.sh")));
        assertThat(text)
                .as("paths that would not be moved")
                .doesNotContainPattern("[ \"'=>(]/(?!(etc|proc|run|usr|var)/|dev/null)\\w");
        machine.program(script, text.replaceAll("(?<![\\w/}])/(?=(etc|proc|run|usr|var)/)", machine.root + "/"));
        SystemProgram.Result result = machine.run(": > calls; ./" + script + " " + arguments);

        assertThat(result.succeeded()).as(result.output()).isTrue();
        return Files.readAllLines(machine.root.resolve("calls"));
    }
}
