// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a pod's listening TCP sockets, to explain why a probe's connection was refused. */
final class ListeningSockets {
    private static final Path PROCESSES = Path.of("/proc");
    private static final String LISTENS = "0A";
    private static final int ADDRESS_FIELD = 1;
    private static final int STATE_FIELD = 3;
    private static final int WORD_BYTES = 4;
    private static final int HEX = 16;

    private ListeningSockets() {}

    /** Returns a hint about why {@code port} is unreachable, if there is one. */
    static Optional<String> hint(String containerId, int port) {
        return process(containerId).flatMap(process -> hint(listening(process.resolve("net")), port));
    }

    static Optional<String> hint(List<InetSocketAddress> listening, int port) {
        List<InetSocketAddress> onPort =
                listening.stream().filter(socket -> socket.getPort() == port).toList();
        List<Integer> reachable = listening.stream()
                .filter(socket -> !socket.getAddress().isLoopbackAddress())
                .map(InetSocketAddress::getPort)
                .distinct()
                .toList();
        if (reachable.contains(port)) {
            return Optional.empty();
        }
        if (!onPort.isEmpty()) {
            String only = onPort.getFirst().getAddress().getHostAddress() + ":" + port;
            return Optional.of("it listens on " + only
                    + " only, which is unreachable from outside the pod: make it listen on 0.0.0.0");
        }
        return reachable.size() == 1
                ? Optional.of("it listens on port " + reachable.getFirst() + " instead")
                : Optional.empty();
    }

    /** Finds any process of the container. All processes of a pod share its network namespace. */
    private static Optional<Path> process(String containerId) {
        try (Stream<Path> processes = Files.list(PROCESSES)) {
            return processes
                    .filter(process -> process.getFileName().toString().matches("\\d+"))
                    .filter(process -> read(process.resolve("cgroup")).stream().anyMatch(l -> l.contains(containerId)))
                    .findFirst();
        } catch (IOException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** The file is missing if the process has exited. */
    private static List<String> read(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            return List.of();
        }
    }

    /** Parses the tables {@code tcp} and {@code tcp6}; see proc_pid_net(5). */
    static List<InetSocketAddress> listening(Path net) {
        return Stream.of("tcp", "tcp6")
                .flatMap(table -> read(net.resolve(table)).stream().skip(1))
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields.length > STATE_FIELD && fields[STATE_FIELD].equals(LISTENS))
                .map(fields -> address(fields[ADDRESS_FIELD]))
                .toList();
    }

    /** Parses {@code 0100007F:1F90}: little-endian 32-bit words, followed by the port. */
    private static InetSocketAddress address(String text) {
        String[] parts = text.split(":", 2);
        byte[] turned = HexFormat.of().parseHex(parts[0]);
        byte[] bytes = new byte[turned.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = turned[i - i % WORD_BYTES + WORD_BYTES - 1 - i % WORD_BYTES];
        }
        try {
            return new InetSocketAddress(InetAddress.getByAddress(bytes), Integer.parseInt(parts[1], HEX));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(text + " is not an address", e);
        }
    }
}
