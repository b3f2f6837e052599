// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The server's {@link Main} in a process of its own, with the memory limits that it has in a zone. */
final class ServerProcess implements AutoCloseable {
    final Process process;
    final InetSocketAddress address;

    /** The folder receives the log and temporary files, and may hold a file named {@code declaration}. */
    ServerProcess(Path data, Path folder) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmx160m",
                        "-Xmn16m",
                        "-XX:MaxDirectMemorySize=96m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:-UsePerfData",
                        "-XX:-CreateCoredumpOnCrash",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Djava.io.tmpdir=" + folder,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName())
                .directory(folder.toFile())
                .redirectError(folder.resolve("log").toFile());
        builder.environment().putAll(Map.of("OBJECTS_DATA", data.toString(), "OBJECTS_LISTEN", "127.0.0.1:0"));
        if (Files.exists(folder.resolve("declaration"))) {
            builder.environment()
                    .put("OBJECTS_DECLARATION", folder.resolve("declaration").toString());
        }
        process = builder.start();
        String line = process.inputReader(UTF_8).readLine();
        if (line == null || !line.startsWith("listening on ")) {
            close();
            throw new IOException("The server did not start: " + line + " " + Files.readString(folder.resolve("log")));
        }
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(line.replaceAll("\\D", "")));
    }

    /** Sends SIGKILL. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
