// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.UUID;
import net.statemesh.api.vm.RunnerPod;

/**
 * The source's side of a live migration. After a failure the guest continues here, unless its tickets cannot be
 * removed, which is taken to mean that its disks have moved.
 */
record Departure(Guest guest, Disks disks, Volumes volumes) {
    private static final int KEY_BYTES = 32;

    /** Serves a connection to the readiness port. Only the target pod can complete the handshake. */
    void serve(SocketChannel client) throws IOException, InterruptedException {
        Path identity = disks.files().at(RunnerPod.OUTGOING_IDENTITY);
        if (Files.notExists(identity.resolve(RunnerPod.KEY))) {
            return;
        }
        try (MigrationChannel target = MigrationChannel.open(client.socket(), identity, false)) {
            guest.sizes.lock();
            try (MigrationStream stream = new MigrationStream(guest.qmp, disks.files())) {
                migrate(target, stream);
            } finally {
                guest.sizes.unlock();
            }
        }
    }

    private void migrate(MigrationChannel target, MigrationStream stream) throws InterruptedException {
        disks.log().accept("migrating the guest to " + target.peerAddress());
        try {
            MigrationChannel.Offer offer = offer(stream);
            target.send(offer);
            int port = target.receive(MigrationChannel.Listening.class, MigrationChannel.RESPONSE_LIMIT)
                    .port();
            volumes.writeTickets(offer.ticket());
            Duration paused = stream.send(offer.streamKey(), target.peerAddress(), port, disks.log());
            long sentNanos = System.nanoTime();
            ByteArrayOutputStream scrollback = new ByteArrayOutputStream();
            guest.scrollback.copyTo(scrollback, 0);
            target.send(new MigrationChannel.Sent(
                    Base64.getEncoder().encodeToString(scrollback.toByteArray()),
                    paused.plusNanos(System.nanoTime() - sentNanos).toMillis()));
            target.receive(MigrationChannel.Resumed.class, Volumes.MOUNT_LIMIT.plusSeconds(5));
            disks.log().accept("the guest has migrated");
            guest.depart();
        } catch (IOException e) {
            disks.log().accept("the migration failed: " + e.getMessage());
            resume(stream);
        }
    }

    private MigrationChannel.Offer offer(MigrationStream stream) throws IOException, InterruptedException {
        Map<String, Long> sizes = new HashMap<>();
        for (Drive drive : Drive.of(disks.config(), disks.files())) {
            sizes.put(drive.node(), Files.size(drive.file()));
        }
        byte[] key = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(key);
        return new MigrationChannel.Offer(
                stream.cpu(disks.config()),
                Files.exists(disks.files().tinyMarker(disks.config().disks().getFirst())),
                sizes,
                HexFormat.of().formatHex(key),
                UUID.randomUUID().toString());
    }

    private void resume(MigrationStream stream) throws InterruptedException {
        try {
            volumes.removeTickets();
        } catch (IOException _) {
            disks.log().accept("the guest cannot continue here, because its disks have moved");
            guest.depart();
            return;
        }
        try {
            stream.abort();
        } catch (IOException e) {
            disks.log().accept("the stream cannot be aborted: " + e.getMessage());
        }
        // QEMU may be waiting for a disk. It executes this command when it can.
        guest.qmp.send("cont", Map.of());
        disks.log().accept("the guest continues on this node");
    }
}
