// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.process.ProcessTable;

/** TCP ports of this machine's root namespace. */
public final class Ports {
    private static final String LISTENING = "0A";
    private static final int LAST_PORT = 65_535;

    private Ports() {}

    public static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** First free port from {@code first} on, among the next hundred. */
    public static OptionalInt firstFree(int first) {
        return firstFree(first, 1);
    }

    /** The same among a hundred ports that are {@code step} apart. */
    public static OptionalInt firstFree(int first, int step) {
        return IntStream.iterate(first, port -> port < LAST_PORT, port -> port + step)
                .limit(100)
                .filter(Ports::isFree)
                .findFirst();
    }

    /** First port from {@code first} on, among the next hundred, for a server that listens at {@code address} alone. */
    public static OptionalInt firstFreeAt(String address, int first) throws IOException {
        for (int port = first; port < Math.min(first + 100, LAST_PORT); port++) {
            if (socket(port, address).isEmpty()) {
                return OptionalInt.of(port);
            }
        }
        return OptionalInt.empty();
    }

    /**
     * {@link LauncherErrors#PORT_TAKEN} when somebody took the port of a zone's registry while the zone was stopped. The registry cannot
     * move: the names of the zone's images hold its address.
     *
     * @param registry host:port
     * @param own pids of the zone
     */
    public static void requireRegistry(String registry, List<Long> own) throws IOException {
        int colon = registry.lastIndexOf(':');
        int port = Integer.parseInt(registry.substring(colon + 1));
        Optional<String> socket = socket(port, registry.substring(0, colon));
        Optional<Long> holder = socket.isPresent() ? holder(socket.get()) : Optional.empty();
        if (socket.isPresent() && holder.filter(own::contains).isEmpty()) {
            throw taken(
                    "port " + port + " of this zone's registry is taken.",
                    holder,
                    "stop that process, then try again; if it is the package's own service: systemctl disable --now docker-registry");
        }
    }

    /**
     * {@link LauncherErrors#PORT_TAKEN} that names who listens there, unless that is one of {@code own}.
     *
     * @param own pids of the zone that is being started: it may hold its ports still
     */
    public static void require(String option, int port, List<Long> own) throws IOException {
        if (!isFreeFor(port, own)) {
            String alternative = firstFree(port + 1).stream()
                    .mapToObj(free -> option + " " + free)
                    .findFirst()
                    .orElse(option + " PORT");
            throw taken(
                    "port " + port + " (" + option + ") is taken.",
                    listener(port),
                    "stop that process, or choose another port: statemesh up " + alternative);
        }
    }

    /** Throws if another process has taken the API port of a zone. The port is in every login and kubeconfig, so it does not move by itself. */
    public static void requireApi(int port, Path zoneJson, List<Long> own) throws IOException {
        if (!isFreeFor(port, own)) {
            throw taken(
                    "port " + port + " of this zone's API server is taken.",
                    listener(port),
                    "stop that process, or change apiPort in " + zoneJson + " and give all users new credentials");
        }
    }

    /** Whether a port is free, or held by one of {@code own}. */
    public static boolean isFreeFor(int port, List<Long> own) throws IOException {
        return isFree(port) || listener(port).filter(own::contains).isPresent();
    }

    private static StateMeshException taken(String sentence, Optional<Long> holder, String next) {
        return new StateMeshException(
                LauncherErrors.PORT_TAKEN,
                sentence,
                List.of(holder.map(pid -> "held by pid " + pid + ": " + String.join(" ", ProcessTable.commandLine(pid)))
                        .orElse("the process that uses it is not visible")),
                List.of(next));
    }

    /** Pid of the process that listens on a port, at whatever address. */
    static Optional<Long> listener(int port) throws IOException {
        Optional<String> socket = socket(port, "");
        return socket.isPresent() ? holder(socket.get()) : Optional.empty();
    }

    /**
     * The socket that listens on a port at {@code address}, or at all addresses, as the descriptors of its process name it.
     *
     * @param address IPv4; empty for any
     */
    private static Optional<String> socket(int port, String address) throws IOException {
        String ending = address.isEmpty() ? "" : hexadecimal(address);
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            Path file = Path.of(table);
            for (String line : Files.isReadable(file) ? Files.readAllLines(file) : List.<String>of()) {
                String[] fields = line.strip().split("\\s+", -1);
                if (fields.length > 9 && fields[3].equals(LISTENING) && fields[1].endsWith(":%04X".formatted(port))) {
                    String at = fields[1].substring(0, fields[1].indexOf(':'));
                    if (at.endsWith(ending) || at.matches("0+")) {
                        return Optional.of("socket:[" + fields[9] + "]");
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** As /proc/net/tcp has it: the last byte first. */
    private static String hexadecimal(String address) {
        return Stream.of(address.split("\\.", -1))
                .map(part -> "%02X".formatted(Integer.parseInt(part)))
                .reduce("", (reversed, part) -> part + reversed);
    }

    private static Optional<Long> holder(String socket) throws IOException {
        for (long pid : ProcessTable.pids()) {
            try (DirectoryStream<Path> descriptors =
                    Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "fd"))) {
                for (Path descriptor : descriptors) {
                    if (refersTo(descriptor, socket)) {
                        return Optional.of(pid);
                    }
                }
            } catch (IOException e) {
                // The process has ended, or belongs to another user.
            }
        }
        return Optional.empty();
    }

    private static boolean refersTo(Path descriptor, String socket) {
        try {
            return Files.readSymbolicLink(descriptor).toString().equals(socket);
        } catch (IOException _) {
            // The process has closed this descriptor, and may still hold the socket in another.
            return false;
        }
    }
}
