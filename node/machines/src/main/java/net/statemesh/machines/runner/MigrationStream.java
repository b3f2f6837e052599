// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import net.statemesh.api.vm.RunnerConfig;

/** QEMU's transfer of a guest's memory and devices, over TLS with a key that is used once. */
record MigrationStream(Qmp qmp, PodFiles files) implements AutoCloseable {
    private static final String CREDENTIALS = "migration-key";
    private static final int DOWNTIME_MILLIS = 100;
    private static final long MAX_BYTES_PER_SECOND = 1L << 30;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);
    private static final Duration STALL_LIMIT = Duration.ofSeconds(15);
    private static final List<String> FINAL_STATES = List.of("", "completed", "failed", "cancelled");

    /**
     * Returns what the guest relies on in its CPU. QEMU does not compare this, and a guest crashes if a feature
     * disappears.
     */
    List<String> cpu(RunnerConfig config) throws IOException, InterruptedException {
        JsonNode properties = qmp.call(
                        "query-cpu-model-expansion",
                        Map.of("type", "full", "model", Map.of("name", config.kvm() ? "host" : "max")))
                .at("/model/props");
        return properties
                .propertyStream()
                .filter(each -> each.getValue().booleanValue() || each.getKey().equals("vendor"))
                .map(each -> each.getValue().isBoolean()
                        ? each.getKey()
                        : each.getValue().asText())
                // Guests do not get nested virtualization.
                .filter(feature -> !feature.matches("(vmx|svm).*"))
                .sorted()
                .toList();
    }

    /** Accepts the stream, and returns the port. */
    int listen(String key) throws IOException, InterruptedException {
        secure(key, "server");
        qmp.call("migrate-incoming", Map.of("uri", "tcp:0.0.0.0:0"));
        return qmp.call("query-migrate").at("/socket-address/0/port").asInt();
    }

    /** Waits until the stream, which the source has finished sending, is loaded. */
    void awaitLoaded() throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + STALL_LIMIT.toNanos();
        while (!qmp.call("query-status").path("status").asText().equals("paused")) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IOException("the end of the guest's state did not arrive");
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    /**
     * Copies the running guest, and returns once it is paused and its disks are flushed. The result is QEMU's share of
     * the pause.
     */
    Duration send(String key, String address, int port, Consumer<String> log) throws IOException, InterruptedException {
        secure(key, "client");
        // This slows down a guest that changes its memory faster than the network can carry it.
        qmp.call(
                "migrate-set-capabilities",
                Map.of("capabilities", List.of(Map.of("capability", "auto-converge", "state", true))));
        qmp.call(
                "migrate-set-parameters",
                Map.of("downtime-limit", DOWNTIME_MILLIS, "max-bandwidth", MAX_BYTES_PER_SECOND));
        qmp.call("migrate", Map.of("uri", "tcp:" + address + ":" + port));
        long beginNanos = System.nanoTime();
        long progressNanos = beginNanos;
        long reportNanos = beginNanos;
        long sentBytes = 0;
        JsonNode state = qmp.call("query-migrate");
        while (!FINAL_STATES.contains(state.path("status").asText())) {
            long nowNanos = System.nanoTime();
            if (state.at("/ram/transferred").asLong() > sentBytes) {
                sentBytes = state.at("/ram/transferred").asLong();
                progressNanos = nowNanos;
            }
            if (nowNanos - progressNanos > STALL_LIMIT.toNanos()) {
                throw new IOException("the target received nothing for " + STALL_LIMIT.toSeconds() + " s");
            }
            if (nowNanos - beginNanos > MigrationChannel.COPY_LIMIT.toNanos()) {
                throw new IOException(
                        "the memory was not copied within " + MigrationChannel.COPY_LIMIT.toMinutes() + " minutes");
            }
            if (nowNanos - reportNanos > REPORT_INTERVAL.toNanos()) {
                reportNanos = nowNanos;
                log.accept("sent " + (sentBytes >> 20) + " MiB of memory, and "
                        + (state.at("/ram/remaining").asLong() >> 20) + " MiB remain");
            }
            Thread.sleep(POLL_INTERVAL);
            state = qmp.call("query-migrate");
        }
        if (!state.path("status").asText().equals("completed")) {
            throw new IOException(
                    "the stream failed: " + state.path("error-desc").asText("the target closed it"));
        }
        return Duration.ofMillis(state.path("downtime").asLong());
    }

    /** Ends the stream, even if QEMU is blocked on a target that does not respond. */
    void abort() throws IOException, InterruptedException {
        qmp.sendOutOfBand("yank", Map.of("instances", List.of(Map.of("type", "migration"))));
        qmp.call("migrate_cancel");
        long deadlineNanos = System.nanoTime() + STALL_LIMIT.toNanos();
        while (!FINAL_STATES.contains(qmp.call("query-migrate").path("status").asText())
                && System.nanoTime() - deadlineNanos < 0) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private void secure(String key, String endpoint) throws IOException, InterruptedException {
        Path folder = Files.createDirectories(files.at("/dev/shm"));
        Files.writeString(keyFile(), "qemu:" + key + "\n");
        qmp.call(
                "object-add",
                Map.of("qom-type", "tls-creds-psk", "id", CREDENTIALS, "endpoint", endpoint, "dir", folder.toString()));
        // The key authenticates the peer, but QEMU 6 requires a host name all the same.
        qmp.call("migrate-set-parameters", Map.of("tls-creds", CREDENTIALS, "tls-hostname", "migration"));
    }

    private Path keyFile() {
        return files.at("/dev/shm/keys.psk");
    }

    @Override
    public void close() throws IOException {
        qmp.send("object-del", Map.of("id", CREDENTIALS));
        Files.deleteIfExists(keyFile());
    }
}
