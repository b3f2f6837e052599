// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.ublk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.store.Geometry;
import net.statemesh.machine.Parts;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.syscall.SystemCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the lifecycle commands of one ublk device. */
public record UblkControl(int number) {
    private static final Logger LOG = LoggerFactory.getLogger(UblkControl.class);
    private static final String CONTROL = "/dev/ublk-control";
    private static final UblkControl ANY = new UblkControl(-1);
    private static final int ADD_DEV = 0xC020_7504;
    private static final int DEL_DEV = 0xC020_7505;
    private static final int START_DEV = 0xC020_7506;
    private static final int STOP_DEV = 0xC020_7507;
    private static final int SET_PARAMS = 0xC020_7508;
    private static final int START_USER_RECOVERY = 0xC020_7510;
    private static final int END_USER_RECOVERY = 0xC020_7511;
    private static final int GET_FEATURES = 0x8020_7513;
    private static final long RECOVERY_WITH_REISSUE = 1 << 3 | 1 << 4;
    private static final int INFO_BYTES = 64;
    private static final int NUMBER_AT = 12;
    private static final int PARAMS_BYTES = 64;
    private static final int BASIC_AND_DISCARD = 3;
    private static final int MAX_ERASED_BYTES = 1 << 30;
    private static final int EBUSY = 16;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    /**
     * Returns whether ublk is usable: the driver is loaded, Linux is 6.5 or later on amd64, and io_uring is allowed.
     */
    public static boolean isThere() {
        if (!"amd64".equals(System.getProperty("os.arch")) || !Files.exists(Path.of(CONTROL))) {
            return false;
        }
        try (Arena arena = Arena.ofConfined()) {
            ANY.require(GET_FEATURES, arena.allocate(Long.BYTES));
            return true;
        } catch (IOException e) {
            LOG.info("event=ublk-not-used cause=\"{}\"", e.getMessage());
            return false;
        }
    }

    /** Adds a device with one queue, without starting it. */
    public static UblkControl add() throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = arena.allocate(INFO_BYTES, Long.BYTES);
            Ring.fields(info)
                    .putShort((short) 1) // nr_hw_queues
                    .putShort((short) UblkQueue.DEPTH)
                    .putInt(0) // state
                    .putInt(UblkQueue.MAX_REQUEST_BYTES)
                    .putInt(ANY.number)
                    .putLong(0) // ublksrv_pid
                    .putLong(RECOVERY_WITH_REISSUE);
            ANY.require(ADD_DEV, info);
            return new UblkControl(info.get(ValueLayout.JAVA_INT, NUMBER_AT));
        }
    }

    /** The path exists only while the device is started. */
    public Path blockDevice() {
        return Path.of("/dev/ublkb" + number);
    }

    public UblkQueue start(AttachedVolume volume) throws IOException {
        int blockBytes = Geometry.STANDARD.blockBytes();
        byte shift = (byte) Integer.numberOfTrailingZeros(blockBytes);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment params = arena.allocate(PARAMS_BYTES, Long.BYTES);
            Ring.fields(params)
                    .putInt(PARAMS_BYTES)
                    .putInt(BASIC_AND_DISCARD)
                    .putInt(0) // attrs: no volatile cache, so no flushes
                    .put(new byte[] {shift, shift, shift, shift})
                    .putInt(UblkQueue.MAX_REQUEST_BYTES / UblkQueue.SECTOR_BYTES)
                    .putInt(Geometry.STANDARD.extentBytes() / UblkQueue.SECTOR_BYTES) // chunk_sectors
                    .putLong(VolumeState.MAX_BYTES / UblkQueue.SECTOR_BYTES)
                    .putLong(0) // virt_boundary_mask
                    .putInt(0) // discard_alignment
                    .putInt(blockBytes)
                    .putInt(MAX_ERASED_BYTES / UblkQueue.SECTOR_BYTES) // max_discard_sectors
                    .putInt(MAX_ERASED_BYTES / UblkQueue.SECTOR_BYTES) // max_write_zeroes_sectors
                    .putShort((short) 1); // max_discard_segments
            require(SET_PARAMS, params);
        }
        return serve(volume, START_DEV);
    }

    /** Takes over the device once the kernel has noticed that the previous server exited. */
    public UblkQueue recover(AttachedVolume volume) throws IOException, InterruptedException {
        int result;
        while ((result = send(START_USER_RECOVERY, MemorySegment.NULL)) == -EBUSY && !volume.hasEnded()) {
            Thread.sleep(POLL_INTERVAL);
        }
        check(START_USER_RECOVERY, result);
        return serve(volume, END_USER_RECOVERY);
    }

    private UblkQueue serve(AttachedVolume volume, int command) throws IOException {
        UblkQueue queue = new UblkQueue(number, volume);
        try {
            require(command, MemorySegment.NULL);
            return queue;
        } catch (IOException e) {
            queue.close();
            throw e;
        }
    }

    /** Stops the device, and waits for the requests that a server has fetched. */
    public void stop() throws IOException {
        require(STOP_DEV, MemorySegment.NULL);
    }

    /** Deletes in the background, because another mount namespace may hold the device indefinitely. */
    public void deleteWhenUnused() {
        Thread.ofPlatform().daemon().name("ublk " + number + " goes").start(() -> {
            try {
                require(DEL_DEV, MemorySegment.NULL);
            } catch (IOException e) {
                LOG.warn("event=ublk-not-deleted number={} cause=\"{}\"", number, e.getMessage());
            }
        });
    }

    private void require(int command, MemorySegment struct) throws IOException {
        check(command, send(command, struct));
    }

    private static void check(int command, int result) throws IOException {
        if (result < 0) {
            throw new IOException("ublk: the command %#x failed with errno %d".formatted(command, -result));
        }
    }

    private int send(int command, MemorySegment struct) throws IOException {
        try (Parts parts = new Parts()) {
            Ring ring = new Ring(parts, 1);
            ring.command(0, SystemCall.open(parts, CONTROL), command)
                    .putInt(number)
                    .putShort((short) -1) // queue_id
                    .putShort((short) struct.byteSize())
                    .putLong(struct.address())
                    .putLong(ProcessHandle.current().pid());
            return ring.await().getFirst().result();
        }
    }
}
