// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Delivery;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.node.ClaimRecorder;
import net.statemesh.metering.node.SentBytes;
import net.statemesh.metering.zone.Billable;
import net.statemesh.metering.zone.MeteredNode;
import net.statemesh.metering.zone.ObservationRecorder;

/** Drives the real recorders through three minutes of failovers and price changes, and keeps the truth beside them. */
final class SimulatedZone {
    static final long START = 1_800_000_000;
    static final long END = START + 180;
    static final int NODES = 3;

    /** Seconds in which a workload really ran on a node that had power, by workload and node. */
    final Map<List<String>, Long> ran = new HashMap<>();
    /** The same as the zone believed it, which lags behind a failure. */
    final Map<List<String>, Long> believed = new HashMap<>();

    final Map<String, Long> deliveredBytes = new HashMap<>();
    final Map<String, Billable> workloads = new TreeMap<>();
    final List<Evidence> evidence = new ArrayList<>();
    final List<Evidence> lies = new ArrayList<>();

    /** The replacement of each pod whose node failed, by UID. */
    final Map<String, String> failovers = new HashMap<>();

    private static final class Machine {
        ClaimRecorder recorder = new ClaimRecorder();
        Prices offer = Prices.NONE;
        long failedAt;
        long backAt;
        long skew;
    }

    private final Random random;
    private final boolean clocksJump;
    private final Map<String, Machine> machines = new TreeMap<>();
    private final Map<String, Long> deployed = new HashMap<>();
    private final Map<String, Long> sent = new HashMap<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private final ObservationRecorder master = new ObservationRecorder(START);
    private Prices cap = Prices.DEFAULT;

    SimulatedZone(Random random, boolean clocksJump) {
        this.random = random;
        this.clocksJump = clocksJump;
        IntStream.range(0, NODES).forEach(index -> machines.put("node-" + index, new Machine()));
        for (String name : List.of("web", "db", "job")) {
            place(
                    name,
                    new Reservation(random.nextInt(10, 64_000), random.nextInt(16, 65_536), random.nextInt(2), 0),
                    START - 1);
            deployed.put(name + "/" + name, START - 1);
        }
        workloads.put(
                "volume",
                new Billable(
                        "v", "db", "volume", "", "node-0", Reservation.ofStorage(1L << 40), START - 1, Long.MAX_VALUE));
        LongStream.rangeClosed(START, END).forEach(this::tick);
        if (!deliveries.isEmpty()) {
            evidence.add(Evidence.of("router-1", END, deliveries));
        }
        List<Claim> everything = Stream.concat(Stream.of(Claim.NODE), sent.keySet().stream())
                .map(uid -> new Claim(uid, START - 99, END + 99, Claim.MAX_BYTES, Claim.MAX_BYTES, 7))
                .toList();
        lies.add(Evidence.of("node-" + random.nextInt(NODES), 1, everything));
    }

    private void tick(long now) {
        Map<String, MeteredNode> nodes = new HashMap<>();
        machines.forEach((name, machine) -> {
            boolean seemsAlive = now >= machine.backAt || now < machine.failedAt + 4;
            nodes.put(name, new MeteredNode(name, "", seemsAlive, machine.offer, ""));
            List<Billable> hosted = workloads.values().stream()
                    .filter(each -> each.node().equals(name))
                    .toList();
            if (seemsAlive && now > START) {
                hosted.forEach(each -> believed.merge(List.of(each.workload(), name), 1L, Long::sum));
            }
            if (now >= machine.backAt) {
                run(name, machine, hosted, now);
            }
        });
        master.sample(now, cap, nodes, deployed, workloads.values().stream());
        if (now == END || random.nextInt(60) == 0) {
            flush(now);
        }
        for (Billable each : List.copyOf(workloads.values())) {
            boolean failed = !Objects.requireNonNull(nodes.get(each.node())).live();
            if (!each.pod().isEmpty() && (failed || random.nextInt(200) == 0)) {
                place(each.workload(), each.size(), now);
                if (failed) {
                    failovers.put(each.id(), each.workload() + now);
                }
            }
        }
        if (random.nextInt(100) == 0) {
            cap = cap.with(randomPrice());
        }
    }

    /** A write whose response is lost makes the master send the same seconds again in a later batch. */
    private void flush(long now) {
        boolean responseLost = now != END && random.nextInt(4) == 0;
        try {
            master.flush(batch -> {
                evidence.add(batch);
                if (responseLost) {
                    throw new UncheckedIOException(new IOException("timeout"));
                }
            });
        } catch (UncheckedIOException expected) {
            // The recorder keeps its observations.
        }
    }

    private void run(String name, Machine machine, List<Billable> hosted, long now) {
        Map<String, SentBytes> running = new HashMap<>();
        for (Billable each : hosted) {
            if (now > Math.max(START, machine.backAt)) {
                ran.merge(List.of(each.workload(), name), 1L, Long::sum);
            }
            long bytes = !each.pod().isEmpty() && random.nextInt(40) == 0 ? random.nextInt(1 << 30) : 0;
            if (bytes > 0) {
                deliveries.add(new Delivery(each.project(), each.pod(), now - random.nextInt(1, 20), now, bytes));
                deliveredBytes.merge(each.workload(), bytes, Long::sum);
            }
            long total = sent.merge(each.id(), bytes, Long::sum);
            running.put(each.id(), new SentBytes(total, total / 3, total / 7));
        }
        submit(name, machine.recorder.sample(now + machine.skew, running));
        boolean fails = random.nextInt(300) == 0;
        if (now == END || fails || random.nextInt(90) == 0) {
            submit(name, machine.recorder.seal());
        }
        if (fails) {
            machine.failedAt = now;
            machine.backAt = now + random.nextInt(2, 40);
            machine.recorder = new ClaimRecorder();
        }
        if (clocksJump && random.nextInt(100) == 0) {
            machine.skew = random.nextInt(-60, 60);
        }
        if (random.nextInt(100) == 0) {
            machine.offer = randomPrice();
        }
    }

    private void submit(String node, List<Claim> claims) {
        if (!claims.isEmpty()) {
            evidence.add(Evidence.of(node, evidence.size(), claims));
        }
    }

    /** A replacement keeps the pod's name, as in a StatefulSet. */
    private void place(String name, Reservation size, long now) {
        workloads.put(
                name,
                new Billable(
                        name + now,
                        name,
                        name,
                        name + "-0",
                        "node-" + random.nextInt(NODES),
                        size,
                        now,
                        Long.MAX_VALUE));
    }

    private Prices randomPrice() {
        Meter meter = Meter.PRICED.get(random.nextInt(Meter.PRICED.size()));
        return new Prices(Map.of(meter, random.nextLong(2 * Prices.DEFAULT.of(meter))));
    }
}
