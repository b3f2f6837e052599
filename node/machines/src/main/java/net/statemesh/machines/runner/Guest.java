// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import net.statemesh.api.vm.RunnerPod;

/** Supervises one QEMU process. */
final class Guest {
    private static final Duration RESIZE_INTERVAL = Duration.ofSeconds(1);
    private static final int BUTTON_INTERVAL_SECONDS = 3;
    private static final int QUIT_SECONDS = 5;

    /**
     * QEMU pauses in these states after a disk or KVM error. Another node may own the disk now, so the guest must not
     * continue.
     */
    private static final List<String> FAILED_STATES = List.of("io-error", "internal-error");

    /** Why QEMU has exited. */
    enum Outcome {
        POWERED_OFF,
        STOPPED,
        MIGRATED
    }

    final Qmp qmp;
    final Scrollback scrollback;

    /** Held during a migration, in which the disks must keep their sizes. */
    final Lock sizes = new ReentrantLock();

    private final Process qemu;
    private final Disks disks;
    private final Consumer<String> log;
    private volatile boolean isPoweredOff;
    private volatile boolean isStopping;
    private volatile boolean wasRunningAtStop;
    private volatile boolean hasMigrated;

    private Guest(Process qemu, SocketChannel monitor, Scrollback scrollback, Disks disks) {
        this.qemu = qemu;
        this.scrollback = scrollback;
        this.disks = disks;
        log = disks.log();
        synchronized (this) {
            qmp = new Qmp(monitor, this::handle);
        }
    }

    /** Starts QEMU with the guest paused. */
    static Guest start(List<String> command, Disks disks) throws IOException {
        try (ServerSocketChannel monitor = Sockets.listen(disks.files().scratch(QemuCommand.QMP_SOCKET))) {
            Process qemu = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            Sockets.background(() -> {
                qemu.waitFor();
                ((Closeable) monitor).close();
            });
            Scrollback scrollback = SerialConsole.serve(qemu, disks.files());
            return new Guest(qemu, monitor.accept(), scrollback, disks);
        } catch (ClosedChannelException e) {
            throw new IOException("QEMU did not start", e);
        }
    }

    void resume() throws IOException, InterruptedException {
        growDisks();
        qmp.call("cont");
    }

    /** Grows the disks as requested until QEMU exits. */
    Outcome supervise() throws IOException, InterruptedException {
        while (!qemu.waitFor(RESIZE_INTERVAL)) {
            growDisks();
        }
        qmp.awaitClose();
        if (hasMigrated) {
            return Outcome.MIGRATED;
        }
        if (!isPoweredOff && !isStopping) {
            throw new IOException("QEMU exited unexpectedly with code " + qemu.exitValue());
        }
        return isStopping ? Outcome.STOPPED : Outcome.POWERED_OFF;
    }

    /** Discards this copy of a guest whose disks have moved to another node. */
    void depart() {
        hasMigrated = true;
        kill();
    }

    /** Whether the guest was stopped or has powered off, so that this pod still has its volumes. */
    boolean hasShutDownInPlace() {
        return !hasMigrated && (isPoweredOff || wasRunningAtStop);
    }

    boolean hasExited() {
        return !qemu.isAlive();
    }

    void kill() {
        qemu.destroyForcibly();
    }

    /**
     * Presses the power button repeatedly, because a guest that is still booting ignores it. Quits QEMU if time runs
     * out.
     */
    void shutDown() {
        isStopping = true;
        wasRunningAtStop = qemu.isAlive();
        try {
            for (int seconds = 0;
                    seconds < RunnerPod.SHUTDOWN_SECONDS && qemu.isAlive();
                    seconds += BUTTON_INTERVAL_SECONDS) {
                qmp.send("system_powerdown", Map.of());
                if (qemu.waitFor(BUTTON_INTERVAL_SECONDS, TimeUnit.SECONDS) && !hasMigrated) {
                    log.accept("the guest has shut down");
                }
            }
            if (qemu.isAlive()) {
                log.accept("the guest did not shut down within " + RunnerPod.SHUTDOWN_SECONDS
                        + " s, so it is powered off");
                qmp.send("quit", Map.of());
                qemu.waitFor(QUIT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void handle(JsonNode event) {
        switch (event.path("event").asText()) {
            case "RESET" -> log.accept("the guest has reset");
            case "SHUTDOWN" ->
                isPoweredOff = isPoweredOff || event.at("/data/reason").asText().equals("guest-shutdown");
            case "BLOCK_IO_ERROR" ->
                log.accept(event.at("/data/node-name").asText() + " failed: "
                        + event.at("/data/reason").asText());
            case "STOP" -> {
                var _ = qmp.status().thenAccept(status -> {
                    if (FAILED_STATES.contains(status.path("status").asText())) {
                        qmp.send("quit", Map.of());
                    }
                });
            }
            default -> {}
        }
    }

    private void growDisks() throws InterruptedException {
        if (!sizes.tryLock()) {
            return;
        }
        try {
            for (String disk : disks.config().disks()) {
                grow(disk);
            }
        } finally {
            sizes.unlock();
        }
    }

    private void grow(String disk) throws InterruptedException {
        try {
            long bytes = disks.growth(disk).orElse(0);
            if (bytes > 0) {
                log.accept("growing the disk " + disk + " to " + (bytes >> 20) + " MiB");
                qmp.call("block_resize", Map.of("node-name", QemuCommand.blockNode(disk), "size", bytes));
            }
        } catch (IOException e) {
            log.accept("the size of the disk " + disk + " cannot be checked or changed: " + e.getMessage());
        }
    }
}
