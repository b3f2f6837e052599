// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import net.statemesh.machine.SystemProgram;

/** Runs a command until it exits. The caller checks the exit code. */
@FunctionalInterface
public interface Executable {
    /** Leaves time for the snapshot of a large etcd database. */
    Duration LIMIT = Duration.ofMinutes(15);

    SystemProgram.Result run(List<String> command) throws IOException;

    /** Keeps standard output and standard error apart. */
    static SystemProgram.Result system(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        // etcdctl fails when a variable of the administrator's shell repeats one of its flags.
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        try {
            return SystemProgram.of(builder).limit(LIMIT).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(command.getFirst() + " was interrupted", e);
        }
    }
}
