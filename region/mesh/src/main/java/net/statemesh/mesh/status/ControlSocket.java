// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.status;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Set;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.state.MeshFolder;

/** Serves the Unix socket in the mesh folder. Only the folder's owner can connect. Each request receives the status. */
public final class ControlSocket implements AutoCloseable {
    private static final String FOLDER = "run";
    private static final String FILE = "mesh.sock";
    private static final int MAX_REQUEST_BYTES = 1_024;
    private static final int MAX_ADDRESS_BYTES = 100;

    /**
     * What to do before the status is taken.
     *
     * @param probe the name of a peer to probe even if there is no traffic, or empty
     */
    public record Request(String probe, boolean rotateKey) {}

    @FunctionalInterface
    public interface Handler {
        MeshStatus handle(Request request) throws IOException;
    }

    @FunctionalInterface
    interface AddressUse<T> {
        T apply(UnixDomainSocketAddress address) throws IOException;
    }

    private final Parts parts = new Parts();

    public ControlSocket(MeshFolder folder, Handler handler) throws IOException {
        Path directory = Files.createDirectories(folder.path().resolve(FOLDER));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        Files.deleteIfExists(directory.resolve(FILE));
        ServerSocketChannel listener = parts.keep(ServerSocketChannel.open(StandardProtocolFamily.UNIX));
        withAddress(folder, listener::bind);
        parts.keep(Daemon.start("mesh-control", Set.of(IOException.class), () -> {
            try (SocketChannel client = listener.accept()) {
                Request request =
                        MeshJson.read(Channels.newInputStream(client).readNBytes(MAX_REQUEST_BYTES), Request.class);
                Channels.newOutputStream(client).write(MeshJson.write(handler.handle(request)));
            }
            return Duration.ZERO;
        }));
    }

    /** A socket's address is limited in length, so a deep folder is reached through a temporary symbolic link. */
    static <T> T withAddress(MeshFolder folder, AddressUse<T> use) throws IOException {
        Path directory = folder.path().toAbsolutePath().resolve(FOLDER);
        if (directory.resolve(FILE).toString().getBytes(StandardCharsets.UTF_8).length <= MAX_ADDRESS_BYTES) {
            return use.apply(UnixDomainSocketAddress.of(directory.resolve(FILE)));
        }
        Path temporary = Files.createTempDirectory("mesh");
        Path link = Files.createSymbolicLink(temporary.resolve(FOLDER), directory);
        try {
            return use.apply(UnixDomainSocketAddress.of(link.resolve(FILE)));
        } finally {
            Files.delete(link);
            Files.delete(temporary);
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
