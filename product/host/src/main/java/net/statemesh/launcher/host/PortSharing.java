// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.host;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.machine.CLibrary;
import net.statemesh.machine.FileTree;

/** Prepares Linux for two processes that listen on the same ports. It needs root. */
final class PortSharing {
    private static final Path MIGRATE = Path.of("/proc/sys/net/ipv4/tcp_migrate_req");
    private static final MethodHandle SYSCALL = CLibrary.function("syscall", CLibrary.words(ValueLayout.JAVA_LONG, 4));
    private static final MethodHandle SETSOCKOPT =
            CLibrary.function("setsockopt", CLibrary.words(ValueLayout.JAVA_INT, 5));
    private static final MethodHandle CLOSE = CLibrary.function("close", CLibrary.words(ValueLayout.JAVA_INT, 1));
    private static final long PIDFD_OPEN = 434;
    private static final long PIDFD_GETFD = 438;
    private static final long SOL_SOCKET = 1;
    private static final long SO_REUSEPORT = 15;

    private PortSharing() {}

    /** Where possible, makes a closing listener pass its queued connections to the other one instead of resetting them. */
    static void migrateConnections() throws IOException {
        if (Files.isWritable(MIGRATE)) {
            Files.writeString(MIGRATE, "1");
        }
    }

    /** Sets SO_REUSEPORT on the sockets of a running process. */
    static void imposeOn(long pid) throws IOException {
        long process = call(SYSCALL, PIDFD_OPEN, pid, 0L, 0L);
        boolean isShared = false;
        try (Arena memory = Arena.ofConfined()) {
            long enabled = memory.allocateFrom(ValueLayout.JAVA_INT, 1).address();
            for (Path entry : FileTree.entries(Path.of("/proc/" + pid + "/fd"))) {
                long copy = call(
                        SYSCALL,
                        PIDFD_GETFD,
                        process,
                        Long.parseLong(entry.getFileName().toString()),
                        0L);
                // These calls fail without effect for a descriptor that is closed or is not a socket.
                isShared |= call(SETSOCKOPT, copy, SOL_SOCKET, SO_REUSEPORT, enabled, (long) Integer.BYTES) == 0;
                call(CLOSE, copy);
            }
        } finally {
            call(CLOSE, process);
        }
        if (!isShared) {
            throw new IOException("pidfd_getfd gives no access to the sockets of process " + pid);
        }
    }

    private static long call(MethodHandle function, Object... arguments) throws IOException {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable e) {
            throw new IOException(e);
        }
    }
}
