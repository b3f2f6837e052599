// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.image;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import net.statemesh.images.WorkFolder;

/** Builds a guest from the distribution's kernel, BusyBox and Dropbear. It installs itself on an empty root disk. */
public final class TinyGuest {
    private TinyGuest() {}

    /** Writes the files {@code kernel} and {@code initrd} into a folder. */
    public static void build(Path folder) throws IOException, InterruptedException {
        try (WorkFolder work = WorkFolder.create()) {
            for (String script : List.of("assemble", "init", "boot", "dhcp")) {
                try (InputStream content =
                        Objects.requireNonNull(TinyGuest.class.getResourceAsStream("tiny/" + script))) {
                    Files.copy(content, work.path().resolve(script));
                }
            }
            HostPackages.run(
                    "Building the tiny guest",
                    "bash",
                    work.path().resolve("assemble").toString(),
                    Files.createDirectories(folder).toAbsolutePath().toString());
        }
    }
}
