// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.vm.RunnerPod;

/** The target's side of a live migration. It asks for the disks only when it has all of the guest's state. */
record Arrival(String sourceAddress, Disks disks, Volumes volumes) {
    /** A kubelet can take 90 seconds to show the source its certificate. */
    private static final Duration CONNECT_LIMIT = Duration.ofMinutes(2);

    private static final Duration CONNECT_INTERVAL = Duration.ofMillis(250);
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
    private static final int MAX_NAMED_FEATURES = 10;

    /** This node cannot take the guest, however often it tries. */
    static final class UnsuitableException extends IOException {
        private static final long serialVersionUID = 1;

        UnsuitableException(String message) {
            super(message);
        }
    }

    /** Returns the guest once it executes here. */
    Guest receive() throws IOException, InterruptedException {
        if (!volumes.areStandingBy()) {
            throw new UnsuitableException("the storage driver cannot hand over the disks of a running guest");
        }
        try (MigrationChannel source = connect()) {
            MigrationChannel.Offer offer =
                    source.receive(MigrationChannel.Offer.class, MigrationChannel.RESPONSE_LIMIT);
            Guest guest = Guest.start(
                    QemuCommand.receiving(
                            disks.config(),
                            disks.files(),
                            offer.isTiny(),
                            drive -> offer.sizes().getOrDefault(drive.node(), 0L)),
                    disks);
            try (MigrationStream stream = new MigrationStream(guest.qmp, disks.files())) {
                load(source, offer, guest, stream);
            } catch (IOException e) {
                boolean hasExited = guest.hasExited();
                guest.kill();
                throw hasExited ? new IOException("QEMU exited on the target: " + e.getMessage(), e) : e;
            }
            try {
                source.send(new MigrationChannel.Resumed());
            } catch (IOException _) {
                // The source finds out that it is fenced.
            }
            return guest;
        }
    }

    private void load(MigrationChannel source, MigrationChannel.Offer offer, Guest guest, MigrationStream stream)
            throws IOException, InterruptedException {
        requireSameCpu(offer.cpu(), stream.cpu(disks.config()));
        source.send(new MigrationChannel.Listening(stream.listen(offer.streamKey())));
        disks.log().accept("receiving the guest from " + sourceAddress);
        MigrationChannel.Sent sent =
                source.receive(MigrationChannel.Sent.class, MigrationChannel.COPY_LIMIT.plusMinutes(1));
        long sentNanos = System.nanoTime();
        guest.scrollback.write(Base64.getDecoder().decode(sent.scrollback()));
        stream.awaitLoaded();
        volumes.takeOver(offer.ticket());
        for (Drive drive : Drive.of(disks.config(), disks.files())) {
            guest.qmp.call("blockdev-add", drive.fileNode());
            guest.qmp.call("blockdev-reopen", Map.of("options", List.of(drive.rawNodeOver(drive.fileNode()))));
        }
        guest.qmp.call("cont");
        long takeOverMillis = Duration.ofNanos(System.nanoTime() - sentNanos).toMillis();
        disks.log()
                .accept("the guest was paused for " + (sent.pausedMillis() + takeOverMillis)
                        + " ms, of which its disks took " + takeOverMillis + " ms");
    }

    static void requireSameCpu(List<String> source, List<String> own) throws UnsuitableException {
        List<String> differences = Stream.concat(
                        source.stream()
                                .filter(feature -> !own.contains(feature))
                                .map(feature -> "-" + feature),
                        own.stream()
                                .filter(feature -> !source.contains(feature))
                                .map(feature -> "+" + feature))
                .limit(MAX_NAMED_FEATURES)
                .toList();
        if (!differences.isEmpty()) {
            throw new UnsuitableException("the node's CPU differs from the guest's: " + String.join(" ", differences));
        }
    }

    private MigrationChannel connect() throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + CONNECT_LIMIT.toNanos();
        while (true) {
            Socket socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(sourceAddress, RunnerPod.READY_PORT), CONNECT_TIMEOUT_MILLIS);
                return MigrationChannel.open(socket, disks.files().at(RunnerPod.INCOMING_IDENTITY), true);
            } catch (IOException e) {
                socket.close();
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw new IOException(
                            "the source pod at " + sourceAddress + " did not accept a connection: " + e.getMessage(),
                            e);
                }
                Thread.sleep(CONNECT_INTERVAL);
            }
        }
    }
}
