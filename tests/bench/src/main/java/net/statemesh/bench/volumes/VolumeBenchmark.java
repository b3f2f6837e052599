// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.volumes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.cluster.LoopbackZone;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.nbd.NbdServer;

/**
 * fio on a volume of three copies, in turns with fio on a plain file of the same disk. Three storage services share that disk, this process and this
 * machine, where a zone has three of each; so "three plain files at once" is measured, too. It wants Debian's fio.
 */
public final class VolumeBenchmark implements Benchmark {
    private static final String VOLUME = "volume";
    private static final int SECONDS = 3;
    private static final int WARMING_SECONDS = 12;
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    @FunctionalInterface
    interface Comparison {
        void run() throws IOException, InterruptedException;
    }

    @Override
    public String name() {
        return "volumes";
    }

    @Override
    public void run(Figures out) throws Exception {
        useProductSettings();
        Path folder = Files.createTempDirectory("statemesh-volumes");
        String key = VolumeKey.generate();
        try (LoopbackZone zone = new LoopbackZone(folder, 3)) {
            zone.create(VOLUME, Fio.SIZE_BYTES, 3, key);
            try (NbdServer _ = new NbdServer(folder.resolve("nbd"), zone.attach(1, VOLUME, key))) {
                Fio volume = new Fio(List.of("--ioengine=nbd", "--uri=nbd+unix:///?socket=" + folder.resolve("nbd")));
                SequencedMap<String, Fio> targets = new LinkedHashMap<>();
                targets.put(VOLUME, volume);
                targets.put("file", Fio.files(folder, 1));
                targets.put("each-of-three-files", Fio.files(folder, 3));
                volume.fill();
                targets.lastEntry().getValue().fill();
                for (Fio.Load load : Fio.LOADS) {
                    volume.rate(load, WARMING_SECONDS);
                    inSync(
                            zone,
                            VOLUME,
                            () -> Rounds.compare(
                                    out, load.name(), load.unit(), targets, each -> each.rate(load, SECONDS)));
                }
            }
        } finally {
            Commands.run("rm", "-r", folder);
        }
    }

    static void useProductSettings() {
        System.setProperty("io.netty.leakDetection.level", "disabled");
        RATIS.setLevel(Level.SEVERE);
    }

    /** Fails unless all three replicas were in sync throughout the comparison. */
    static void inSync(LoopbackZone zone, String volume, Comparison comparison)
            throws IOException, InterruptedException {
        VolumeState before = zone.state(volume);
        comparison.run();
        if (before.copies().inStep().size() != 3 || !before.equals(zone.state(volume))) {
            throw new IOException("a replica fell out of sync, so the last figures do not count");
        }
    }
}
