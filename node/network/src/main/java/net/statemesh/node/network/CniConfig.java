// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import net.statemesh.node.state.PrivateFiles;

/** Installs {@link CniPlugin} and the configuration that makes containerd use it. */
public final class CniConfig {
    static final String VERSION = "0.4.0";
    private static final String FILE = "10-statemesh.conflist";

    private CniConfig() {}

    /** Returns the folder of the plugin executables. */
    public static Path programs(Path directory) {
        return directory.resolve("bin");
    }

    /** Writes the plugin and its configuration. The plugin reaches the agent at {@code socket}. */
    public static void write(Path directory, Path socket) {
        Path programs = PrivateFiles.directory(programs(directory));
        CniPlugin.files(socket)
                .forEach((name, content) -> PrivateFiles.replace(programs.resolve(name), content, AtomicFile.PROGRAM));
        PrivateFiles.replace(directory.resolve(FILE), render().getBytes(StandardCharsets.UTF_8));
    }

    /** Removes the plugin and its configuration, if they exist. */
    public static void remove(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE));
        Files.deleteIfExists(programs(directory).resolve(CniPlugin.NAME));
        Files.deleteIfExists(programs(directory).resolve(CniPlugin.LOOPBACK));
    }

    static String render() {
        ObjectNode list = Json.object().put("cniVersion", VERSION).put("name", "statemesh");
        list.putArray("plugins").addObject().put("type", CniPlugin.NAME);
        return Json.indented(list);
    }
}
