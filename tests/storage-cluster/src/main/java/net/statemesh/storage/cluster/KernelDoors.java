// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import java.io.IOException;
import java.nio.file.Path;
import net.statemesh.block.catalog.Command;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.mount.NodeMachine;
import net.statemesh.storage.nbd.NbdServer;

/**
 * {@code KernelDoors FOLDER}: a zone that has the volume {@code files} mounted at {@code FOLDER/mounted}, as a kubelet would ask for it, and serves the volume
 * {@code blocks} at {@code FOLDER/nbd}. Each line of input is one of {@code stage}, {@code grow}, {@code remove} and {@code unstage}, and is echoed when it is done.
 */
final class KernelDoors {
    private static final String KEY = "ab".repeat(32);
    private static final String FILES = "files";

    private KernelDoors() {}

    static void main(String[] arguments) throws IOException, InterruptedException {
        Path folder = Path.of(arguments[0]);
        try (LoopbackZone zone = new LoopbackZone(folder, 3, NodeMachine.WHOLE)) {
            zone.create(FILES, 320 << 20, 2, KEY);
            zone.create("blocks", 64 << 20, 2, KEY);
            AttachedVolume blocks = zone.attach(1, "blocks", KEY);
            try (NbdServer _ = new NbdServer(folder.resolve("nbd"), blocks)) {
                for (String order = IO.readln(); order != null; order = IO.readln()) {
                    obey(order, zone, folder.resolve("mounted"));
                    IO.println(order);
                }
            }
        }
    }

    private static void obey(String order, LoopbackZone zone, Path point) throws IOException, InterruptedException {
        switch (order) {
            case "stage" -> zone.stage(1, FILES, KEY, point);
            case "unstage" -> zone.unstage(1, FILES, point);
            case "grow" -> zone.ask(new Question.Decide(new Command.Grow(FILES, 480 << 20)));
            case "remove" -> zone.ask(new Question.Decide(new Command.Remove(FILES)));
            default -> throw new IllegalArgumentException("no order '" + order + "'");
        }
    }
}
