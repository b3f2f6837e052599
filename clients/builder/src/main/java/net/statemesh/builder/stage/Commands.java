// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder.stage;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import net.statemesh.builder.rootfs.Account;
import net.statemesh.builder.rootfs.RootFolder;

/** Runs the commands of RUN instructions. */
@FunctionalInterface
public interface Commands {
    /** One command. Its working directory {@code folder} is a path in the image. */
    record Call(RootFolder root, List<String> command, Map<String, String> environment, Account user, String folder) {}

    /**
     * Returns the exit code, after killing what the command has left running. {@code outputLines} may run on another
     * thread.
     */
    int run(Call call, Consumer<String> outputLines) throws IOException;
}
