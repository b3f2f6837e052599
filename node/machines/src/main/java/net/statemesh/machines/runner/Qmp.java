// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.SocketException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/** A connection that speaks the QEMU Machine Protocol. Any thread may send, and one thread receives. */
final class Qmp {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final SocketChannel channel;
    private final BufferedReader lines;

    Qmp(SocketChannel channel) {
        this.channel = channel;
        lines = new BufferedReader(Channels.newReader(channel, UTF_8));
    }

    void send(String command) {
        send(command, JSON.createObjectNode());
    }

    /** The response has the command's name as its {@code id}. */
    synchronized void send(String command, ObjectNode arguments) {
        try {
            channel.write(UTF_8.encode(
                    JSON.createObjectNode()
                                    .put("execute", command)
                                    .put("id", command)
                                    .set("arguments", arguments) + "\n"));
        } catch (IOException _) {
            // QEMU has exited, which the receiving thread reports.
        }
    }

    /** Returns the next response or event, or null once QEMU has exited. */
    @Nullable
    JsonNode receive() throws IOException {
        try {
            String line = lines.readLine();
            return line == null ? null : JSON.readTree(line);
        } catch (SocketException _) {
            return null;
        }
    }
}
