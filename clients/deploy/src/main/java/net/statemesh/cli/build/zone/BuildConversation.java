// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.build.zone;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import net.statemesh.cli.build.BuiltImage;
import net.statemesh.cli.build.SourceArchive;
import net.statemesh.cli.build.protocol.BuildChannel;
import net.statemesh.cli.build.protocol.BuildFailure;
import net.statemesh.cli.build.protocol.BuildOrder;
import net.statemesh.cli.build.protocol.Frame;
import net.statemesh.cli.build.protocol.RelayedConnections;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.source.PlanText;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of one build. The pod runs the project's code on an operator's machine, so it is not trusted. It
 * may push only to its own repository, and pull only the project's images and shared ones, whose names have no slash.
 * It gets connections only to the registry, and its result must be an image of its own repository.
 */
public record BuildConversation(BuildChannel channel, BuildOrder order, TokenIssuer tokens, DeployListener listener) {
    static final long MAX_LOG_BYTES = 16 << 20;
    private static final int MAX_REQUESTS = 2_000;
    private static final int CONNECT_TIMEOUT_MILLIS = 10_000;
    private static final int BUFFER_BYTES = 64 << 10;
    private static final Pattern SCOPE = Pattern.compile("repository:([a-z0-9][a-z0-9._/-]{0,254}):([a-z,]+)");

    /** Issues a short-lived registry token for one repository. */
    @FunctionalInterface
    public interface TokenIssuer {
        String issue(String repository, boolean push);
    }

    /**
     * Sends the order and follows the build on the calling thread, while a virtual thread uploads the archive.
     * {@code abort} has to break the channel, which the caller closes.
     */
    public BuiltImage run(@Nullable SourceArchive archive, Runnable abort) throws IOException {
        AtomicReference<IOException> unreadable = new AtomicReference<>();
        channel.send(Frame.json(Frame.Type.ORDER, order));
        if (archive != null) {
            Thread.ofVirtual().start(() -> {
                try {
                    archive.writeTo(new GZIPOutputStream(
                            new BufferedOutputStream(channel.stream(Frame.Type.SOURCE, 0), BUFFER_BYTES),
                            BUFFER_BYTES));
                } catch (ClosedChannelException _) {
                    // The receiving thread reports why.
                } catch (IOException e) {
                    unreadable.set(new IOException("the upload failed: " + e, e));
                    abort.run();
                }
            });
        }
        try (RelayedConnections relayed = new RelayedConnections(channel)) {
            return follow(relayed);
        } catch (IOException e) {
            throw Objects.requireNonNullElse(unreadable.get(), e);
        }
    }

    private BuiltImage follow(RelayedConnections relayed) throws IOException {
        long logBytes = 0;
        int requests = 0;
        while (requests <= MAX_REQUESTS) {
            Frame frame = channel.receive();
            switch (frame.type()) {
                case PROGRESS, DONE, OUTPUT -> logBytes = log(frame, logBytes);
                case TOKEN -> {
                    requests++;
                    channel.send(Frame.text(Frame.Type.TOKEN, token(frame.text())));
                }
                case CONNECT -> {
                    requests++;
                    connect(frame.connection(), relayed);
                }
                case DATA -> relayed.deliver(frame);
                case RESULT -> {
                    return checked(frame.json(BuiltImage.class));
                }
                case FAILURE -> throw frame.json(BuildFailure.class).exception();
                case PING, ORDER, SOURCE -> throw new IOException("the builder sent an unexpected " + frame.type());
            }
        }
        throw new IOException("the builder asked for more than " + MAX_REQUESTS + " tokens and connections");
    }

    /** Returns the size of the log with this line. */
    private long log(Frame frame, long beforeBytes) {
        long afterBytes = beforeBytes + frame.content().length + 1;
        if (afterBytes <= MAX_LOG_BYTES) {
            String line = PlanText.printable(frame.text());
            if (frame.type() == Frame.Type.OUTPUT) {
                listener.buildOutput(line);
            } else if (frame.type() == Frame.Type.DONE) {
                listener.done(line);
            } else {
                listener.progress(line);
            }
        } else if (beforeBytes <= MAX_LOG_BYTES) {
            listener.progress(
                    "  ! The build has printed " + (MAX_LOG_BYTES >> 20) + " MiB. It goes on, but no more is shown.");
        }
        return afterBytes;
    }

    /**
     * Returns empty for a denied scope. The registry's check is not enough, because the caller can be an administrator.
     */
    private String token(String scope) {
        Matcher parts = SCOPE.matcher(scope);
        if (!parts.matches() || parts.group(1).matches(".*(\\.\\.|//).*")) {
            return "";
        }
        String repository = parts.group(1);
        boolean isShared = !repository.contains("/");
        return isShared || repository.startsWith(order.project() + "/")
                ? tokens.issue(
                        repository,
                        repository.equals(ownRepository()) && parts.group(2).contains("push"))
                : "";
    }

    private void connect(int connection, RelayedConnections relayed) throws IOException {
        URI registry = URI.create("https://" + order.registryAddress());
        Socket socket = new Socket();
        try {
            socket.connect(
                    new InetSocketAddress(registry.getHost(), registry.getPort() < 0 ? 443 : registry.getPort()),
                    CONNECT_TIMEOUT_MILLIS);
            relayed.add(connection, socket);
        } catch (IOException _) {
            socket.close();
            channel.stream(Frame.Type.DATA, connection).close();
        }
    }

    private BuiltImage checked(BuiltImage built) throws IOException {
        if (!built.image()
                .matches(Pattern.quote(order.registryName() + "/" + ownRepository()) + "@sha256:[0-9a-f]{64}")) {
            throw new IOException("the builder named an image outside of " + ownRepository());
        }
        return new BuiltImage(
                built.image(),
                built.exposedPorts(),
                built.volumes().stream().map(PlanText::printable).toList(),
                built.detected());
    }

    private String ownRepository() {
        return order.project() + "/" + order.application();
    }
}
