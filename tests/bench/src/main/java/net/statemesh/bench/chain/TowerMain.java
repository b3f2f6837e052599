// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.chain;

import java.nio.file.Path;
import net.statemesh.tower.TowerConfig;
import net.statemesh.tower.TowerService;

/** A Tower Service in a process of its own, until it is ended. */
final class TowerMain {
    private TowerMain() {}

    /** Argument: its configuration. */
    public static void main(String[] args) throws InterruptedException {
        try (TowerService _ = TowerService.start(TowerConfig.read(Path.of(args[0])))) {
            Thread.currentThread().join();
        }
    }
}
