// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.Command;
import net.statemesh.launcher.process.ProcessTable;
import net.statemesh.node.volume.Mount;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Needs root. */
@Tag("acceptance")
class NodeMountsAcceptanceTest {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3", "node-4");

    /** Makes a mount namespace on one processor, then the nodes' in it, on whatever processor. */
    private static final String INSIDE =
            "taskset -p -c \"$1\" $$ >/dev/null; shift; exec unshare --mount sh -c 'taskset -p -c \"$1\" $$"
                    + " >/dev/null; shift; exec \"$@\"' sh \"$@\"";

    @TempDir
    Path folder;

    /** As in a container, or in a service with mounts of its own. */
    @Test
    void nodesGetTheirMountsInsideANewMountNamespace() {
        List<Integer> processors = ProcessTable.processors();
        String all = processors.stream().map(String::valueOf).collect(Collectors.joining(","));
        for (int processor : processors) {
            String output = Command.run(List.of(
                    "sh",
                    "-c",
                    INSIDE,
                    "sh",
                    Integer.toString(processor),
                    all,
                    Path.of(System.getProperty("java.home"), "bin/java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    NodeMountsAcceptanceTest.class.getName(),
                    folder.resolve("made-on-" + processor).toString()));
            assertThat(output).isEqualToIgnoringWhitespace(String.join(" ", NODES));
        }
    }

    /** Prints the nodes that have their mounts. */
    public static void main(String[] arguments) throws IOException {
        ZoneFolder zone = new ZoneFolder(Path.of(arguments[0]));
        NodeMounts.ensure(zone, NODES);
        for (String node : NODES) {
            if (Mount.isOn(zone.mountNamespace(node))) {
                System.out.println(node);
            }
        }
    }
}
