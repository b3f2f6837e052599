// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.shared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;

/** Keeps a component of a shared process stopped. An empty marker lasts until it is deleted, and one with a boot ID until the next boot. */
public final class StopMarker {
    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    private StopMarker() {}

    public static void setUntilBoot(ZoneFolder folder, String component) throws IOException {
        PrivateFile.write(folder.powerOff(component), Files.readString(BOOT_ID));
    }

    public static boolean isSet(ZoneFolder folder, String component) {
        Path marker = folder.powerOff(component);
        try {
            return Files.exists(marker) && Files.readString(BOOT_ID).startsWith(Files.readString(marker));
        } catch (IOException e) {
            return Files.exists(marker);
        }
    }
}
