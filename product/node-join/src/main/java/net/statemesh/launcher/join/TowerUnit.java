// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;

/** How the Tower Service is run: by the package's unit, or as a host service of an enrolled machine. */
interface TowerUnit {
    /** Writes the files and runs the service with them, now and after every boot. */
    void runWith(Map<Path, String> files, BiConsumer<Path, String> write) throws IOException;

    void stop();

    /** Fails with the end of its log if the service keeps exiting. */
    void requireAlive();

    String service();

    String logCommand();
}
