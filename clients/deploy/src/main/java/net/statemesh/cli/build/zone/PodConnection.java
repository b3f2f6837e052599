// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.zone;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.util.List;
import java.util.concurrent.CompletionException;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.build.protocol.BuildChannel;
import net.statemesh.cli.build.protocol.BuilderPod;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.RemoteCommand;

/** A {@link BuildChannel} to a builder's pod, over the API server's exec endpoint. */
final class PodConnection implements AutoCloseable {
    private final Pipe toPod;
    private final Pipe fromPod;
    private final RemoteCommand command;
    private final BuildChannel channel;

    private PodConnection(Pipe toPod, Pipe fromPod, RemoteCommand command) {
        this.toPod = toPod;
        this.fromPod = fromPod;
        this.command = command;
        this.channel = new BuildChannel(
                Channels.newInputStream(fromPod.source()), Channels.newOutputStream(toPod.sink()), this::abort);
    }

    static PodConnection open(ApiClient api, String project, String pod) throws IOException {
        Pipe toPod = Pipe.open();
        Pipe fromPod = Pipe.open();
        RemoteCommand command;
        try {
            command = RemoteCommand.start(
                    api,
                    new RemoteCommand.Call(
                            project, pod, BuilderPod.BUILD_CONTAINER, List.of(BuilderPod.CONNECT), true, false),
                    Channels.newOutputStream(fromPod.sink()),
                    OutputStream.nullOutputStream());
        } catch (StateMeshException e) {
            close(toPod.sink(), toPod.source(), fromPod.sink(), fromPod.source());
            throw e;
        }
        Thread.ofVirtual().start(() -> command.pump(Channels.newInputStream(toPod.source())));
        Thread.ofVirtual().start(() -> {
            try {
                command.exitCode();
            } catch (StateMeshException | CompletionException _) {
                // The pod's status says more than the stream's result.
            } finally {
                close(fromPod.sink(), toPod.source());
            }
        });
        return new PodConnection(toPod, fromPod, command);
    }

    BuildChannel channel() {
        return channel;
    }

    /** Makes every send and receive fail. */
    void abort() {
        command.close();
        close(toPod.sink(), toPod.source(), fromPod.sink(), fromPod.source());
    }

    private static void close(Closeable... ends) {
        for (Closeable end : ends) {
            try {
                end.close();
            } catch (IOException _) {
                // a pipe has nothing to flush
            }
        }
    }

    @Override
    public void close() {
        channel.close();
        abort();
    }
}
