// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import net.statemesh.block.catalog.Command;
import net.statemesh.machine.SystemProgram;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.head.VolumeKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** XFS on the FUSE frontend, with the real kernel and fio. It needs root. */
@Tag("acceptance")
@Timeout(300)
class MountedVolumeTest {
    private static final String VOLUME = "volume";
    private static final String KEY = VolumeKey.generate();
    private static final long MIB = 1 << 20;

    @TempDir
    Path folder;

    private LoopbackZone zone;
    private Path point;

    @BeforeEach
    void mount() throws Exception {
        point = folder.resolve("mounted");
        zone = new LoopbackZone(folder, 3);
        zone.create(VOLUME, 320 * MIB, 3, KEY);
        zone.stage(1, VOLUME, KEY, point);
    }

    @AfterEach
    void unmount() throws IOException {
        try (LoopbackZone closing = zone) {
            closing.unstage(1, VOLUME, point);
        }
        assertThat(Files.readString(Path.of("/proc/self/mounts"))).doesNotContain(folder.toString());
    }

    private SystemProgram.Result shell(String script) throws IOException, InterruptedException {
        return SystemProgram.of(List.of("sh", "-ec", "cd " + point + "; " + script))
                .run();
    }

    private void succeeds(String script) throws IOException, InterruptedException {
        SystemProgram.Result result = shell(script);
        assertThat(result.succeeded()).as(result.output()).isTrue();
    }

    private static String fio(String options) {
        return "fio --name=load --ioengine=libaio --direct=1 --verify=crc32c --verify_state_save=0 " + options;
    }

    @Test
    void writesInFlightSurviveRestartsOfTheService() throws Exception {
        FutureTask<SystemProgram.Result> load = new FutureTask<>(() -> shell("while [ ! -e stop ]; do "
                + fio("--size=8m --rw=randwrite --bsrange=4k-256k --iodepth=32") + "; "
                + fio("--size=8m --rw=write --bs=768k --iodepth=4") + "; echo >>rounds; done"));
        Thread.startVirtualThread(load);
        Path rounds = point.resolve("rounds");
        for (int restart = 0; restart < 3; restart++) {
            long before = Files.exists(rounds) ? Files.size(rounds) : 0;
            await().atMost(LoopbackZone.PATIENCE)
                    .until(() -> load.isDone() || (Files.exists(rounds) && Files.size(rounds) > before));
            zone.stop(1);
            zone.start(1);
        }
        Files.createFile(point.resolve("stop"));

        assertThat(load.get().succeeded()).as(load.get().output()).isTrue();
    }

    @Test
    void buffersThatAreNotPageAlignedAreWrittenIntact() throws Exception {
        succeeds(fio("--size=32m --rw=write --bs=4m --iomem_align=512 --iodepth=4"));
    }

    @Test
    void dataIsStillThereAfterAnotherMountAndDeletedFilesFreeTheReplica() throws Exception {
        succeeds("head -c 40M /dev/urandom >file; sha256sum file >sum");
        zone.unstage(1, VOLUME, point);
        zone.stage(1, VOLUME, KEY, point);
        succeeds("sha256sum --check sum");
        Path data = zone.folder(1).resolve("copies/" + VOLUME + "/data");
        String isSmall = "[ $(du -m " + data + " | cut -f 1) -lt 30 ]";
        assertThat(shell(isSmall).succeeded()).isFalse();

        succeeds("rm file");

        await().atMost(LoopbackZone.PATIENCE)
                .until(() -> shell("sync -f .; " + isSmall).succeeded());
    }

    @Test
    void writesFailInsteadOfWaitingOnceTheVolumeIsGone() throws Exception {
        SystemProgram write = SystemProgram.of(
                List.of("dd", "if=/dev/zero", "of=" + point.resolve("file"), "bs=4k", "count=1", "conv=fsync"));
        assertThat(write.run().succeeded()).isTrue();

        zone.ask(new Question.Decide(new Command.Remove(VOLUME)));

        await().atMost(LoopbackZone.PATIENCE).until(() -> write.run().output().contains("Input/output error"));
    }
}
