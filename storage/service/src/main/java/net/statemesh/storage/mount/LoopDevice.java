// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Path;
import net.statemesh.block.store.Geometry;

/** Exposes the start of a file or device as a loop device that detaches itself when unused. */
final class LoopDevice {
    private LoopDevice() {}

    static void hold(NodeMachine machine, Path file, long sizeBytes, Device.Use use)
            throws IOException, InterruptedException {
        String device = machine.run(
                "losetup",
                "--find",
                "--show",
                "--direct-io=on",
                "--sector-size",
                Geometry.STANDARD.blockBytes(),
                "--sizelimit",
                sizeBytes,
                file);
        try {
            use.of(device);
        } finally {
            machine.run("losetup", "--detach", device);
        }
    }
}
