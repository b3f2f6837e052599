// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Names a helper process that outlives the storage service. The file's path is among its arguments, which tells it from
 * a later process with that PID.
 */
record PidFile(Path path) {
    private static final Duration STARTING = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

    Optional<ProcessHandle> process() throws IOException {
        String pid = Files.exists(path) ? Files.readString(path).strip() : "";
        return pid.isEmpty()
                ? Optional.empty()
                : ProcessHandle.of(Long.parseLong(pid))
                        .filter(process ->
                                process.info().commandLine().orElse("").contains(path.toString()));
    }

    /** Waits until the process has written the file. If it does not, the exception quotes its log. */
    ProcessHandle awaitProcess(String program, Path log) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + STARTING.toNanos();
        while (System.nanoTime() - deadlineNanos < 0) {
            Optional<ProcessHandle> process = process();
            if (process.isPresent()) {
                return process.get();
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new IOException(program + " failed: " + Files.readString(log).strip());
    }

    void kill() throws IOException {
        process().ifPresent(ProcessHandle::destroyForcibly);
    }
}
