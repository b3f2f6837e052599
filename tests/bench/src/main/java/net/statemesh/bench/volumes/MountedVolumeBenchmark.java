// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.volumes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.machine.Parts;
import net.statemesh.storage.cluster.LoopbackZone;
import net.statemesh.storage.head.VolumeKey;

/**
 * Runs fio and pgbench on a mounted volume with three replicas, in turns with the local disk, three plain files on that disk, and Ceph RBD with three
 * replicas. It needs root, and Debian's fio, postgresql, ceph-mon, ceph-osd, ceph-common and qemu-block-extra.
 */
public final class MountedVolumeBenchmark implements Benchmark {
    private static final String WITHOUT_CEPH = "statemesh.bench.volumes.without-ceph";
    private static final long VOLUME_BYTES = 2L << 30;
    private static final String VOLUME = "volume";
    private static final int SECONDS = 3;
    private static final int WARMING_SECONDS = 6;

    @Override
    public String name() {
        return "mounted-volumes";
    }

    @Override
    public void run(Figures out) throws Exception {
        VolumeBenchmark.useProductSettings();
        Path folder = Files.createTempDirectory("statemesh-volumes");
        try (Parts parts = new Parts()) {
            parts.keep(() -> Commands.run("rm", "-r", "--one-file-system", folder));
            LoopbackZone zone = parts.keep(new LoopbackZone(folder, 3));
            String key = VolumeKey.generate();
            zone.create(VOLUME, VOLUME_BYTES, 3, key);
            SequencedMap<String, Path> mounts = new LinkedHashMap<>();
            mounts.put(VOLUME, folder.resolve("mounted"));
            zone.stage(1, VOLUME, key, folder.resolve("mounted"));
            parts.keep(() -> zone.unstage(1, VOLUME, folder.resolve("mounted")));
            mounts.put("disk", Files.createDirectory(folder.resolve("disk")));
            if (!Boolean.getBoolean(WITHOUT_CEPH)) {
                mounts.put("ceph", CephImage.mount(folder.resolve("ceph"), VOLUME_BYTES, parts));
            }
            pgbench(out, mounts, zone);
            fio(out, mounts, Fio.files(Files.createDirectory(folder.resolve("files")), 3), zone);
        }
    }

    private static void pgbench(Figures out, SequencedMap<String, Path> mounts, LoopbackZone zone)
            throws IOException, InterruptedException {
        try (Parts servers = new Parts()) {
            SequencedMap<String, Pgbench> targets = new LinkedHashMap<>();
            for (Map.Entry<String, Path> mount : mounts.entrySet()) {
                Pgbench pgbench = servers.keep(new Pgbench(mount.getValue().resolve("postgres")));
                pgbench.fill();
                pgbench.rate(4, WARMING_SECONDS);
                targets.put(mount.getKey(), pgbench);
            }
            for (int clients : List.of(1, 8)) {
                VolumeBenchmark.inSync(
                        zone,
                        VOLUME,
                        () -> Rounds.compare(
                                out,
                                "pgbench-" + clients,
                                "transactions/s",
                                targets,
                                each -> each.rate(clients, SECONDS)));
            }
        }
    }

    private static void fio(Figures out, SequencedMap<String, Path> mounts, Fio threeFiles, LoopbackZone zone)
            throws IOException, InterruptedException {
        SequencedMap<String, Fio> targets = new LinkedHashMap<>();
        mounts.forEach((name, point) -> targets.put(name, Fio.files(point, 1)));
        targets.put("each-of-three-files", threeFiles);
        for (Fio target : targets.values()) {
            target.fill();
        }
        for (Fio.Load load : Fio.LOADS) {
            targets.firstEntry().getValue().rate(load, WARMING_SECONDS);
            VolumeBenchmark.inSync(
                    zone,
                    VOLUME,
                    () -> Rounds.compare(out, load.name(), load.unit(), targets, each -> each.rate(load, SECONDS)));
        }
    }
}
