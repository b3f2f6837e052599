// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** The statistics and the clock of the machine that runs the benchmarks. */
interface Host {
    /** Returns the content of a file in {@code /proc}, or an empty string if it is unreadable. */
    String proc(String file);

    long nanoTime();

    void pause(Duration duration) throws InterruptedException;

    static Host local() {
        return new Host() {
            @Override
            public String proc(String file) {
                try {
                    return Files.readString(Path.of("/proc", file));
                } catch (IOException e) {
                    return "";
                }
            }

            @Override
            public long nanoTime() {
                return System.nanoTime();
            }

            @Override
            public void pause(Duration duration) throws InterruptedException {
                Thread.sleep(duration);
            }
        };
    }
}
