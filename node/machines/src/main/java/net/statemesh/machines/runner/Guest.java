// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.statemesh.api.vm.RunnerConfig;
import net.statemesh.api.vm.RunnerPod;

/** Supervises one QEMU process. */
final class Guest {
    private static final Duration RESIZE_INTERVAL = Duration.ofSeconds(1);
    private static final int BUTTON_INTERVAL_SECONDS = 3;
    private static final int QUIT_SECONDS = 5;

    private final Process qemu;
    private final Qmp qmp;
    private final Disks disks;
    private final Consumer<String> log;
    private volatile boolean isStopping;

    private Guest(Process qemu, Qmp qmp, Disks disks, Consumer<String> log) {
        this.qemu = qemu;
        this.qmp = qmp;
        this.disks = disks;
        this.log = log;
    }

    static Guest start(RunnerConfig config, PodFiles files, Disks disks, Consumer<String> log) throws IOException {
        List<String> command = QemuCommand.of(
                config,
                files,
                Files.exists(files.tinyMarker(config.disks().getFirst())),
                Files.readAllLines(files.at("/etc/resolv.conf")));
        try (ServerSocketChannel monitor = Sockets.listen(files.scratch(QemuCommand.QMP_SOCKET))) {
            Process qemu = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            Sockets.background(() -> {
                qemu.waitFor();
                ((Closeable) monitor).close();
            });
            SerialConsole.serve(qemu, files);
            return new Guest(qemu, new Qmp(monitor.accept()), disks, log);
        } catch (ClosedChannelException e) {
            throw new IOException("QEMU did not start", e);
        }
    }

    /** Runs the guest until QEMU exits, and returns whether the guest powered off without being asked to. */
    boolean run(Sockets.Transfer onRunning) throws IOException, InterruptedException {
        qmp.send("qmp_capabilities");
        growDisks();
        qmp.send("cont");
        Sockets.background(() -> {
            while (!qemu.waitFor(RESIZE_INTERVAL)) {
                growDisks();
            }
        });
        boolean isPoweredOff = false;
        for (JsonNode message = qmp.receive(); message != null; message = qmp.receive()) {
            if (message.has("error")) {
                log.accept(message.path("id").asText() + " failed: "
                        + message.at("/error/desc").asText());
            }
            switch (message.path("event").asText()) {
                case "RESUME" -> onRunning.run();
                case "RESET" -> log.accept("the guest has reset");
                case "SHUTDOWN" ->
                    isPoweredOff |= message.at("/data/reason").asText().equals("guest-shutdown");
                case "BLOCK_IO_ERROR" ->
                    log.accept(message.at("/data/node-name").asText() + " failed: "
                            + message.at("/data/reason").asText());
                // QEMU pauses after a disk or KVM error. Another node may own the disk now, so the guest must not
                // continue.
                case "STOP" -> qmp.send("quit");
                default -> {}
            }
        }
        int exitCode = qemu.waitFor();
        if (!isPoweredOff && !isStopping) {
            throw new IOException("QEMU exited unexpectedly with code " + exitCode);
        }
        return !isStopping;
    }

    /** Presses the power button repeatedly, because a guest that is still booting ignores it. */
    void shutDown() {
        isStopping = true;
        try {
            for (int seconds = 0;
                    seconds < RunnerPod.SHUTDOWN_SECONDS && qemu.isAlive();
                    seconds += BUTTON_INTERVAL_SECONDS) {
                qmp.send("system_powerdown");
                if (qemu.waitFor(BUTTON_INTERVAL_SECONDS, TimeUnit.SECONDS)) {
                    log.accept("the guest has shut down");
                }
            }
            if (qemu.isAlive()) {
                log.accept("the guest did not shut down within " + RunnerPod.SHUTDOWN_SECONDS
                        + " s, so it is powered off");
                qmp.send("quit");
                qemu.waitFor(QUIT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void growDisks() {
        for (String disk : disks.config().disks()) {
            try {
                disks.growth(disk).ifPresent(bytes -> {
                    log.accept("growing the disk " + disk + " to " + (bytes >> 20) + " MiB");
                    qmp.send(
                            "block_resize",
                            JsonNodeFactory.instance
                                    .objectNode()
                                    .put("node-name", QemuCommand.blockNode(disk))
                                    .put("size", bytes));
                });
            } catch (IOException e) {
                log.accept("the size of the disk " + disk + " cannot be read: " + e.getMessage());
            }
        }
    }
}
