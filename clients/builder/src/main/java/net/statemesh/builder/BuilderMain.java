// SPDX-License-Identifier: Apache-2.0
package net.statemesh.builder;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.builder.stage.Workspace;
import net.statemesh.cli.build.protocol.BuildChannel;

/**
 * The builder's process. The script {@code connect} starts it in the pod's build container, with the files of the tools
 * container as its root. It can therefore replace the build container's files with those of a base image, and run
 * commands there that see an ordinary /proc, /dev and cgroup, without extra privileges.
 */
public final class BuilderMain {
    private static final Path WORK = Path.of("/tmp");
    private static final Duration LINGER = Duration.ofSeconds(30);
    private static final int MAX_KILL_ROUNDS = 10;
    private static final int MOUNT_POINT_FIELD = 4;

    private BuilderMain() {}

    /** The argument is the /proc folder of the process that holds the build container. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 1 || !Files.exists(Path.of(arguments[0], "root/dev/statemesh-build"))) {
            // Anywhere else, it would delete a machine's files and end its processes.
            System.err.println("The builder runs only in the pod of a build.");
            System.exit(2);
        }
        Path holder = Path.of(arguments[0]);
        List<String> mountPoints = Files.readAllLines(holder.resolve("mountinfo")).stream()
                .map(line -> line.split(" ", -1)[MOUNT_POINT_FIELD])
                .toList();
        Set<ProcessHandle> own = ProcessHandle.allProcesses().collect(Collectors.toSet());
        Runnable exit = () -> Runtime.getRuntime().halt(0);
        try (BuildChannel channel = new BuildChannel(System.in, new FileOutputStream(FileDescriptor.out), exit)) {
            new PodBuild(
                            channel,
                            Workspace.create(holder.resolve("root"), mountPoints, WORK.resolve("layers")),
                            new ChrootedCommands(WORK.resolve("output"), () -> endAllBut(own)),
                            WORK)
                    .serve(exit);
            // The pod ends with this process, and its last message could be lost with it. The client hangs up first.
            Thread.sleep(LINGER);
        }
        exit.run();
    }

    private static void endAllBut(Set<ProcessHandle> own) {
        for (int round = 0; round < MAX_KILL_ROUNDS; round++) {
            List<ProcessHandle> others = ProcessHandle.allProcesses()
                    .filter(process -> !own.contains(process))
                    .toList();
            if (others.isEmpty()) {
                return;
            }
            others.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
