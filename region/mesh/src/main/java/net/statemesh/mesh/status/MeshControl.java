// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.status;

import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.mesh.membership.MeshJson;
import net.statemesh.mesh.state.MeshErrors;
import net.statemesh.mesh.state.MeshFolder;

/**
 * The client of the mesh process that owns a folder. Failures are {@link StateMeshException}s with the codes of
 * {@link MeshErrors}.
 */
public record MeshControl(MeshFolder folder) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final long RESPONSE_TIMEOUT_SECONDS = 20;

    public MeshStatus status() {
        return request(new ControlSocket.Request("", false));
    }

    public boolean responds() {
        try {
            MeshStatus _ = status();
            return true;
        } catch (StateMeshException _) {
            return false;
        }
    }

    /** Waits until the process has started and {@link MeshStatus#connected} is true. */
    public void awaitConnected(Duration timeout) {
        MeshStatus status = poll(timeout, MeshStatus::connected);
        if (!status.connected()) {
            throw new StateMeshException(
                    MeshErrors.NOT_CONNECTED,
                    status.name() + " did not connect to the mesh within " + timeout.toSeconds() + " s.",
                    status.problems(),
                    List.of(
                            "allow the ports that are named above in the firewalls on the path",
                            "statemesh mesh status"));
        }
    }

    /** Returns the state of a peer. An idle peer is first probed for up to {@code patience}. */
    public PeerStatus trace(String nameOrAddress, Duration patience) {
        PeerStatus peer = find(status(), nameOrAddress);
        if (peer.state() != PeerStatus.State.IDLE) {
            return peer;
        }
        request(new ControlSocket.Request(peer.name(), false));
        return find(
                poll(patience, status -> find(status, nameOrAddress).state() == PeerStatus.State.DIRECT),
                nameOrAddress);
    }

    /** Generates a WireGuard key unless one is pending, and waits until the zone has granted it. */
    public MeshStatus rotateKey(Duration timeout) {
        request(new ControlSocket.Request("", true));
        MeshStatus status = poll(timeout, current -> !current.rotationPending());
        if (status.rotationPending()) {
            throw new StateMeshException(
                    MeshErrors.ROTATION_PENDING,
                    "The zone did not grant the new key within " + timeout.toSeconds()
                            + " s. The machine keeps its current key until it does.",
                    status.problems(),
                    List.of("statemesh mesh status"));
        }
        return status;
    }

    private static PeerStatus find(MeshStatus status, String nameOrAddress) {
        return status.peer(nameOrAddress)
                .orElseThrow(() -> new StateMeshException(
                        MeshErrors.UNKNOWN_PEER,
                        "'" + nameOrAddress + "' is not the name, mesh address or pod address of a peer of "
                                + status.name() + ".",
                        "statemesh mesh peers"));
    }

    /** Returns the first status that is {@code done}, or the one at the timeout. */
    private MeshStatus poll(Duration timeout, Predicate<MeshStatus> done) {
        long start = System.nanoTime();
        while (System.nanoTime() - start < timeout.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            try {
                MeshStatus status = status();
                if (done.test(status)) {
                    return status;
                }
            } catch (StateMeshException e) {
                if (!e.code().equals(MeshErrors.NOT_RUNNING)) {
                    throw e;
                }
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return status();
    }

    private MeshStatus request(ControlSocket.Request request) {
        FutureTask<MeshStatus> exchange = new FutureTask<>(() -> {
            try (SocketChannel channel = ControlSocket.withAddress(folder, SocketChannel::open)) {
                Channels.newOutputStream(channel).write(MeshJson.write(request));
                channel.shutdownOutput();
                return MeshJson.read(Channels.newInputStream(channel).readAllBytes(), MeshStatus.class);
            }
        });
        Thread.startVirtualThread(exchange);
        try {
            return exchange.get(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw notRunning(
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
        } catch (TimeoutException e) {
            throw notRunning("there was no response within " + RESPONSE_TIMEOUT_SECONDS + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw notRunning("the request was interrupted");
        } finally {
            exchange.cancel(true);
        }
    }

    private StateMeshException notRunning(String evidence) {
        return new StateMeshException(
                MeshErrors.NOT_RUNNING,
                "No mesh process responds in " + folder.path() + ".",
                List.of(evidence),
                List.of(
                        "run the command as root on a machine that has created or joined a zone",
                        "systemctl status statemesh-mesh"));
    }
}
