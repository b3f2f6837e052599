// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.lab;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.AtomicFile;
import net.statemesh.mesh.Mesh;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.GrantSource;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.state.MeshFolder;

/** A grant source in a folder that several processes share. Its {@code main} is the mesh process of the tests. */
public record FileGrants(Path folder) implements GrantSource {
    /** The arguments are the mesh folder and, on a control machine, the grants' folder. Without any, the mesh is removed. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length == 0) {
            Mesh.remove();
            return;
        }
        Optional<GrantSource> source =
                arguments.length > 1 ? Optional.of(new FileGrants(Path.of(arguments[1]))) : Optional.empty();
        try (Mesh _ = Mesh.start(new MeshFolder(Path.of(arguments[0])), source)) {
            new CountDownLatch(1).await();
        }
    }

    public static FileGrants create(Path folder) throws IOException {
        FileGrants grants = new FileGrants(folder);
        grants.write(Membership.EMPTY);
        Files.writeString(folder.resolve("key"), SigningKey.generate().encoded());
        return grants;
    }

    public Path file() {
        return folder.resolve("grants.json");
    }

    public Membership read() throws IOException {
        return MeshJson.read(Files.readAllBytes(file()), Membership.class);
    }

    public void write(Membership membership) throws IOException {
        AtomicFile.write(file(), MeshJson.write(membership), AtomicFile.OWNER_ONLY);
    }

    /** Writes the next version. */
    public synchronized void change(UnaryOperator<Stream<Grant>> grants, String... revoked) throws IOException {
        try (FileChannel file =
                        FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock _ = file.lock()) {
            Membership before = read();
            write(before.advance(new Membership(
                    before.version() + 1, grants.apply(before.grants().stream()).toList(), Set.of(revoked))));
        }
    }

    public void add(Grant grant) throws IOException {
        change(all -> Stream.concat(all, Stream.of(grant)));
    }

    @Override
    public SigningKey signingKey() throws IOException {
        return SigningKey.parse(Files.readString(folder.resolve("key")));
    }

    @Override
    public AutoCloseable watch(Consumer<Membership> listener) {
        return Daemon.start("grants", Set.of(IOException.class), () -> {
            listener.accept(read());
            return Duration.ofMillis(100);
        });
    }

    @Override
    public void rotateKey(String name, WireGuardKey from, WireGuardKey to) throws IOException {
        change(all -> all.map(
                grant -> grant.name().equals(name) && grant.wireGuardKey().equals(from) ? grant.withKey(to) : grant));
    }
}
