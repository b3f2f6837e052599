// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.machine.CLibrary;

/**
 * An open descriptor of a file or folder. It refers to the same inode even if the path is renamed or replaced by a
 * symbolic link.
 */
final class HeldPath implements AutoCloseable {
    /** O_PATH, O_CLOEXEC and O_NOFOLLOW, the last of which differs by architecture. */
    private static final int FLAGS =
            010000000 | 02000000 | ("aarch64".equals(System.getProperty("os.arch")) ? 0100000 : 0400000);

    private static final MethodHandle OPEN = CLibrary.function(
            "open", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
    private static final MethodHandle CLOSE =
            CLibrary.function("close", FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));

    private final int descriptor;

    /** Throws an IOException unless the last component is an existing file or folder. A symbolic link is neither. */
    HeldPath(Path path) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            descriptor = (int) OPEN.invokeExact(arena.allocateFrom(path.toString()), FLAGS);
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
        if (!Files.isDirectory(path()) && !Files.isRegularFile(path())) {
            close();
            throw new IOException(
                    "'" + path.getFileName() + "' is neither a file nor a folder; links are not followed");
        }
    }

    /**
     * Returns a /proc path to the descriptor, which other root processes can also use. It is valid until
     * {@link #close}, which must be called only once.
     */
    Path path() {
        return Path.of("/proc/" + ProcessHandle.current().pid() + "/fd/" + descriptor);
    }

    @Override
    public void close() {
        try {
            CLOSE.invokeExact(descriptor);
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
    }
}
