// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.client.ClientErrors;
import org.jspecify.annotations.Nullable;

/** Unpacks the archive that is written to {@link #input} below a folder, while it comes. */
final class Unpacking implements AutoCloseable {
    private final Path folder;
    private final OutputStream input;
    private final CompletableFuture<Long> files = new CompletableFuture<>();

    /** {@code leftOut} is told about links that lead out of the folder. */
    Unpacking(Path folder, Consumer<String> leftOut) throws IOException {
        this.folder = folder;
        Pipe pipe = Pipe.open(); // java.io's pipes break when a thread that has used them ends
        input = Channels.newOutputStream(pipe.sink());
        Thread.ofVirtual().name("untar").start(() -> unpack(Channels.newInputStream(pipe.source()), leftOut));
    }

    OutputStream input() {
        return input;
    }

    /** Runs {@code action} as soon as no more of the archive is needed: its end has come, or it cannot be unpacked. */
    void whenOver(Runnable action) {
        var _ = files.whenCompleteAsync((_, _) -> action.run());
    }

    /** Waits for the last file; how many there were. */
    long finish() throws IOException {
        input.close();
        try {
            return files.join();
        } catch (CompletionException e) {
            throw explained(e.getCause());
        }
    }

    @Override
    public void close() throws IOException {
        input.close();
    }

    private void unpack(InputStream archive, Consumer<String> leftOut) {
        try {
            files.complete(new TarExtraction(folder, leftOut).extract(archive));
        } catch (IOException | RuntimeException e) {
            files.completeExceptionally(e);
        }
        try (archive) {
            archive.transferTo(OutputStream.nullOutputStream()); // the writer must not wait for room
        } catch (IOException e) {
            // it is gone already
        }
    }

    private StateMeshException explained(@Nullable Throwable cause) {
        return switch (cause) {
            case StateMeshException known -> known;
            case EOFException _ ->
                new StateMeshException(
                        ClientErrors.SERVER,
                        "The copy was interrupted; files are missing in '" + folder + "'.",
                        List.of(),
                        List.of("try again"),
                        cause);
            case null, default ->
                new StateMeshException(
                        CliErrors.LOCAL_FILE,
                        "The received files cannot be unpacked in '" + folder + "'.",
                        List.of(String.valueOf(cause)),
                        List.of("check your write permission and the free space there"),
                        cause);
        };
    }
}
