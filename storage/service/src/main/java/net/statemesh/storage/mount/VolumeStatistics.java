// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Path;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.Csi.VolumeStats.Condition;
import net.statemesh.csi.v1.Csi.VolumeStats.Usage;
import net.statemesh.storage.disk.Libc;

/** Builds the responses to NodeGetVolumeStats. */
final class VolumeStatistics {
    private VolumeStatistics() {}

    static Csi.VolumeStats of(Path path) throws IOException {
        Libc.FileSystemUse use = Libc.fileSystemUse(path);
        return Csi.VolumeStats.newBuilder()
                .addUsage(usage(use.bytes()).setUnit(Usage.Unit.BYTES))
                .addUsage(usage(use.inodes()).setUnit(Usage.Unit.INODES))
                .setVolumeCondition(Condition.newBuilder().setMessage("the mount works"))
                .build();
    }

    /**
     * A failed file system has no usage to measure. The entry is there because a kubelet discards a response without
     * one.
     */
    static Csi.VolumeStats failed(String why) {
        return Csi.VolumeStats.newBuilder()
                .addUsage(Usage.newBuilder().setUnit(Usage.Unit.BYTES))
                .setVolumeCondition(Condition.newBuilder().setAbnormal(true).setMessage(why))
                .build();
    }

    private static Usage.Builder usage(Libc.Amounts amounts) {
        return Usage.newBuilder()
                .setTotal(amounts.total())
                .setAvailable(amounts.available())
                .setUsed(amounts.total() - amounts.free());
    }
}
