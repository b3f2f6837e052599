// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.machine.AtomicFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagedVolumeTest {
    private final FakeDevice device = new FakeDevice();
    private FakeMachine machine;
    private Path folder;
    private Path point;
    private StagedVolume volume;

    @BeforeEach
    void create(@TempDir Path root) {
        machine = new FakeMachine(root);
        folder = root.resolve("run/pvc-1");
        point = root.resolve("staged");
        volume = new StagedVolume(folder, device, machine.machine());
    }

    @AfterEach
    void close() {
        volume.close();
    }

    private void restart() throws IOException {
        volume.close();
        volume = new StagedVolume(folder, device, machine.machine());
        volume.resume();
    }

    private void assertNothingIsLeft() {
        assertThat(folder).doesNotExist();
        assertThat(machine.isMounted(point)).isFalse();
        assertThat(device.isConnected).isFalse();
        assertThat(device.openAttachments).hasValue(0);
    }

    @Test
    void emptyVolumeIsFormattedAndItsKeyIsPrivate() throws Exception {
        volume.stage("key", point);

        assertThat(machine.count("mkfs.xfs -q")).isOne();
        assertThat(machine.isMounted(point)).isTrue();
        assertThat(Files.getPosixFilePermissions(folder.resolve("staged.json"))).isEqualTo(AtomicFile.OWNER_ONLY);
    }

    @Test
    void dataThatCannotBeMountedIsNeverFormatted() {
        device.firstBlock[100] = 1;
        machine.failing.add("mount");

        assertThatThrownBy(() -> volume.stage("key", point)).hasMessageContaining("refused by the test");

        assertThat(machine.count("mkfs.xfs")).isZero();
        assertNothingIsLeft();
    }

    @Test
    void onlyAnInterruptedFormatIsRepeated() throws Exception {
        ByteBuffer.wrap(device.firstBlock).put("XFSB".getBytes(StandardCharsets.US_ASCII));
        volume.stage("key", point);
        volume.unstage(point);
        assertThat(machine.count("mkfs.xfs")).isZero();

        device.firstBlock[126] = 1;
        volume.stage("key", point);
        assertThat(machine.count("mkfs.xfs -q")).isOne();
    }

    @Test
    void volumeThatIsNotReadyLeavesNothingAndCanBeStagedLater() throws Exception {
        device.obstacle = "the volume is in use on node-2";
        assertThatThrownBy(() -> volume.stage("key", point)).hasMessage("the volume is in use on node-2");
        assertNothingIsLeft();

        device.obstacle = "";
        volume.stage("key", point);
        assertThat(volume.mountPoint()).contains(point);
    }

    @Test
    void restartResumesTheSameAttachmentAndKeepsTheMount() throws Exception {
        volume.stage("key", point);

        restart();
        volume.stage("key", point);

        await().until(() -> device.resumes.get() == 1);
        long attachment = device.attaches.getFirst().attachment();
        assertThat(device.attaches)
                .containsExactly(
                        new FakeDevice.Attach("key", attachment, false),
                        new FakeDevice.Attach("key", attachment, true));
        assertThat(machine.count("umount")).isZero();
        assertThat(volume.failure(point)).isEmpty();
    }

    @Test
    void restartInTheMiddleOfStagingDisconnectsTheDevice() throws Exception {
        Files.createFile(Files.createDirectories(folder).resolve(".1-2-3-4-5.tmp"));
        device.isConnected = true;

        restart();

        assertThat(device.isConnected).isFalse();
        assertThat(device.attaches).isEmpty();
        volume.unstage(point);
        assertNothingIsLeft();
    }

    @Test
    void deviceIsDisconnectedWhenAnotherNodeTakesTheVolume() throws Exception {
        volume.stage("key", point);

        device.isTakenElsewhere = true;

        await().until(() -> !device.isConnected);
        assertThat(volume.failure(point)).contains("its block device is disconnected");
    }

    @Test
    void fileSystemThatHasShutDownIsMountedAgainWithANewAttachment() throws Exception {
        volume.stage("key", point);
        machine.shutDown(point);
        assertThat(volume.failure(point)).contains("its file system has shut down");

        volume.stage("key", point);

        assertThat(volume.failure(point)).isEmpty();
        assertThat(device.attaches)
                .extracting(FakeDevice.Attach::attachment)
                .hasSize(2)
                .doesNotHaveDuplicates();
        assertThat(device.openAttachments).hasValue(1);
    }

    @Test
    void busyFileSystemKeepsItsDeviceUntilItCanBeUnmounted() throws Exception {
        volume.stage("key", point);
        machine.failing.add("umount");

        assertThatThrownBy(() -> volume.unstage(point)).hasMessageContaining("umount failed");
        assertThat(device.isConnected).isTrue();

        machine.failing.clear();
        volume.unstage(point);
        assertThat(machine.commands).containsSubsequence("sync --file-system " + point, "umount " + point);
        assertNothingIsLeft();
    }

    @Test
    void anotherStagingPathDoesNotDisturbTheMount() throws Exception {
        volume.stage("key", point);
        Path other = point.resolveSibling("other");

        assertThatThrownBy(() -> volume.stage("key", other)).hasMessageContaining("already staged at " + point);
        volume.unstage(other);

        assertThat(volume.failure(point)).isEmpty();
        assertThat(device.attaches).hasSize(1);
    }

    @Test
    void fileSystemGrowsWithTheVolume() throws Exception {
        volume.stage("key", point);

        device.sizeBytes = 1L << 30;

        await().until(() -> machine.commands.contains("xfs_growfs -D 262144 " + point));
    }
}
