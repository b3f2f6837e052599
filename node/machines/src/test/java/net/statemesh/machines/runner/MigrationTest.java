// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.api.vm.VmSpec;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.machine.SystemProgram;
import net.statemesh.machines.ImagePaths;
import net.statemesh.machines.image.TinyGuest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runners with real QEMU in separate network namespaces. The test takes the place of the storage service. */
class MigrationTest {
    private static final VmSpec.Firmware FIRMWARE = VmSpec.Firmware.UEFI;
    private static final Duration LIMIT = Duration.ofMinutes(8);

    @TempDir
    private Path root;

    @Test
    void cpuThatLacksOrAddsAFeatureIsRefused() throws IOException {
        Arrival.requireSameCpu(List.of("GenuineIntel", "avx2"), List.of("GenuineIntel", "avx2"));
        assertThatThrownBy(() -> Arrival.requireSameCpu(List.of("avx2", "sse2"), List.of("sha-ni", "sse2")))
                .isInstanceOf(Arrival.UnsuitableException.class)
                .hasMessageEndingWith("-avx2 +sha-ni");
    }

    @Test
    @Tag("acceptance")
    void guestSurvivesFailedAttemptsAndThenMovesWithItsMemoryDiskAndConsole() throws Exception {
        PodFiles files = GuestProcess.podFiles(root.resolve("source"));
        TinyGuest.build(files.at(ImagePaths.TINY));
        Identity identity = identity();
        try (GuestProcess source = GuestProcess.start(files, FIRMWARE)) {
            source.awaitConsole("demo is ready.*# ");
            source.type("memory=kept; echo synced >/root/file; sync; while sleep 0.05; do echo >>/run/busy; done &");
            store(identity, files.at(RunnerPod.OUTGOING_IDENTITY));

            try (GuestProcess stranger = target(source, 1, identity());
                    GuestProcess dying = target(source, 2, identity)) {
                awaitTakeOver(dying);
                assertThat(dying.memoryChecksum()).isEqualTo(source.memoryChecksum());
                assertThat(stranger.files().at(RunnerPod.CONSOLE)).doesNotExist();
            }
            source.awaitLog("the guest continues on this node");
            assertThat(files.volume("root").resolve("migration-ticket")).doesNotExist();
            source.type("echo $memory after the failure");
            source.awaitConsole("kept after the failure");

            try (GuestProcess late = target(source, 3, identity)) {
                awaitTakeOver(late);
                assertThat(late.memoryChecksum()).isEqualTo(source.memoryChecksum());
                Path copy = copyVolume(source, late);
                Files.delete(copy.resolve("migration-ticket"));
                mount(copy, late);
                assertThat(late.exitCode()).isEqualTo(RunnerPod.EXIT_MIGRATION_FAILED);
                assertThat(late.files().at("/dev/termination-log")).content().contains("has been used since");
            }

            try (GuestProcess target = target(source, 4, identity)) {
                awaitTakeOver(target);
                mount(copyVolume(source, target), target);
                assertThat(source.exitCode()).isEqualTo(RunnerPod.EXIT_MIGRATED);
                target.type("echo 3 >/proc/sys/vm/drop_caches; echo $memory $(cat /root/file) >/root/new; reboot");
                target.awaitConsole("kept after the failure.*demo is ready.*# ");
                target.type("echo again $(cat /root/new)");
                target.awaitConsole("again kept synced");
            }
        }
        try (GuestProcess restarted = GuestProcess.start(files, FIRMWARE)) {
            assertThat(restarted.exitCode()).isEqualTo(RunnerPod.EXIT_MIGRATED);
        }
    }

    private GuestProcess target(GuestProcess source, int number, Identity identity)
            throws IOException, InterruptedException {
        PodFiles files = GuestProcess.podFiles(root.resolve("target-" + number));
        Files.createSymbolicLink(files.at("/opt"), source.files().at("/opt"));
        Path standby = Files.createDirectory(files.at("/standby"));
        Files.createFile(standby.resolve("mount"));
        Files.createFile(standby.resolve("take-over"));
        Files.delete(files.volume("root"));
        Files.createSymbolicLink(files.volume("root"), standby);
        store(identity, files.at(RunnerPod.INCOMING_IDENTITY));
        GuestProcess target = GuestProcess.start(files, FIRMWARE, RunnerPod.MIGRATE_FROM + "=198.18." + number + ".1");
        source.connectTo(target, number);
        return target;
    }

    private static void awaitTakeOver(GuestProcess target) {
        await().atMost(LIMIT)
                .failFast(() -> assertThat(target.process().isAlive())
                        .as(Files.readString(target.log()))
                        .isTrue())
                .until(() -> Files.size(target.files().at("/standby/take-over")) > 0);
    }

    private static Path copyVolume(GuestProcess source, GuestProcess target) throws IOException, InterruptedException {
        Path copy = target.files().at("/volume");
        assertThat(SystemProgram.of(List.of(
                                "cp", "-r", source.files().volume("root").toString(), copy.toString()))
                        .run()
                        .succeeded())
                .isTrue();
        return copy;
    }

    private static void mount(Path volume, GuestProcess target) throws IOException {
        Files.move(
                Files.createSymbolicLink(target.files().at("/link"), volume),
                target.files().volume("root"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static Identity identity() {
        return CertificateAuthority.create(
                        "migration", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom())
                .issue(new Subject("migration"), AlternativeNames.NONE, Usage.CLIENT_AND_SERVER, Duration.ofDays(1));
    }

    private static void store(Identity identity, Path folder) throws IOException {
        Files.createDirectories(folder);
        identity.store(folder.resolve(RunnerPod.CERTIFICATE), folder.resolve(RunnerPod.KEY));
    }
}
