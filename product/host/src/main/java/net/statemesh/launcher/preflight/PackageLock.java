// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import net.statemesh.launcher.process.ProcessTable;

/** Who installs packages on this machine now. New machines update themselves for minutes, and apt-get refuses to start meanwhile. */
final class PackageLock {
    static final List<Path> FILES = List.of(
            Path.of("/var/lib/dpkg/lock-frontend"),
            Path.of("/var/lib/dpkg/lock"),
            Path.of("/var/lib/apt/lists/lock"),
            Path.of("/var/cache/apt/archives/lock"));
    private static final Path LOCKS = Path.of("/proc/locks");
    private static final int PID_FIELD = 4;
    private static final int FILE_FIELD = 5;
    private static final long POLL_NANOS = 500_000_000;
    /** Half an hour: who waits may end the command at any time. */
    private static final int MAX_POLLS = 3_600;

    private PackageLock() {}

    /** Waits until nobody has locked one of {@code files}, and says once for whom. */
    static void await(List<Path> files, Consumer<String> waiting) {
        Optional<Long> told = Optional.empty();
        Optional<Long> holder = holder(files);
        for (int poll = 0; holder.isPresent() && poll < MAX_POLLS; poll++) {
            if (!holder.equals(told)) {
                told = holder;
                waiting.accept("waiting for " + name(holder.get()) + ", which holds the package manager's lock");
            }
            LockSupport.parkNanos(POLL_NANOS);
            holder = holder(files);
        }
    }

    /** Pid of the process that has locked one of {@code files}, as apt-get and dpkg do it: fcntl(2). */
    static Optional<Long> holder(List<Path> files) {
        try {
            List<String> locks = Files.readAllLines(LOCKS);
            for (Path file : files) {
                String inode = Files.exists(file) ? ":" + Files.getAttribute(file, "unix:ino") : "none";
                Optional<Long> pid = locks.stream()
                        .map(line -> line.strip().split("\\s+", -1))
                        .filter(fields -> fields.length > FILE_FIELD && fields[FILE_FIELD].endsWith(inode))
                        .map(fields -> Long.valueOf(fields[PID_FIELD]))
                        .findFirst();
                if (pid.isPresent()) {
                    return pid;
                }
            }
        } catch (IOException e) {
            // then apt-get waits by itself, without a word
        }
        return Optional.empty();
    }

    private static String name(long pid) {
        List<String> command = ProcessTable.commandLine(pid);
        return (command.isEmpty() ? "a process" : String.join(" ", command)) + " (pid " + pid + ")";
    }
}
