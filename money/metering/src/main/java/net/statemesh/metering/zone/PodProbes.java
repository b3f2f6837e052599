// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import net.statemesh.api.node.PodResponses;
import net.statemesh.machine.Ipv4Range;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that the pods which nodes report exist on the pod network. One thread calls {@link #check}. */
final class PodProbes {
    private static final Logger LOG = LoggerFactory.getLogger(PodProbes.class);
    private static final int INTERVAL_SECONDS = 60;
    private static final int RETRY_SECONDS = 5;
    private static final int MAX_MISSES = 3;
    private static final int MAX_SUMMARY_AGE_SECONDS = 15;
    private static final int MAX_PROBES_PER_SAMPLE = 2000;

    /** Allows for one lost SYN. */
    private static final int TIMEOUT_MILLIS = 1500;

    private record Result(long probedAt, int misses, long millis) {
        /** A pod that still waits for its turn is charged, so that a new leader loses no usage in a large zone. */
        static final Result WAITING = new Result(0, MAX_MISSES - 1, 0);

        PodResponses responses() {
            return new PodResponses(misses == 0 ? 1 : 0, misses >= MAX_MISSES ? 1 : 0, millis);
        }

        boolean isDue(long now) {
            return Math.abs(now - probedAt) >= (misses == 0 ? INTERVAL_SECONDS : RETRY_SECONDS);
        }
    }

    private record Summary(long epochSecond, Map<String, PodResponses> byNode) {}

    private final Predicate<String> responds;
    private final Map<String, Result> results = new HashMap<>();
    private volatile Summary summary = new Summary(0, Map.of());

    PodProbes(Predicate<String> responds) {
        this.responds = responds;
    }

    /** No program can listen on TCP port 0, so the pod's kernel refuses the connection whatever the customer runs. */
    static boolean respondsAt(String address) {
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), 0), TIMEOUT_MILLIS);
            return true;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    /**
     * Probes the pods that are due, and returns all pods on live nodes. A pod is not charged while it has missed its
     * last three probes, or all so far.
     */
    Stream<Billable> check(long now, List<ReportedPod> reported, Map<String, MeteredNode> nodes) {
        List<ReportedPod> pods = reported.stream()
                .filter(pod -> nodeOf(pod, nodes).filter(MeteredNode::live).isPresent())
                .toList();
        results.keySet().retainAll(pods.stream().map(pod -> pod.billable().id()).collect(Collectors.toSet()));
        pods.stream()
                .filter(pod -> pod.isProbed() && resultOf(pod).isDue(now))
                .sorted(Comparator.comparingLong(pod -> resultOf(pod).probedAt()))
                .limit(MAX_PROBES_PER_SAMPLE)
                .gather(Gatherers.mapConcurrent(MAX_PROBES_PER_SAMPLE, pod -> Map.entry(pod, probe(pod, nodes))))
                .forEach(outcome -> record(now, outcome.getKey(), outcome.getValue()));
        summary = new Summary(
                now,
                pods.stream()
                        .filter(ReportedPod::isWitness)
                        .collect(Collectors.toMap(
                                pod -> pod.billable().node(),
                                pod -> resultOf(pod).responses(),
                                PodResponses::plus)));
        return pods.stream()
                .map(pod -> pod.isProbed() && resultOf(pod).misses() >= MAX_MISSES
                        ? pod.billable().unpaid()
                        : pod.billable());
    }

    /** Returns nothing while the checks are stalled, so that old misses do not appear to persist. */
    PodResponses responses(String node, long now) {
        Summary latest = summary;
        return now - latest.epochSecond() > MAX_SUMMARY_AGE_SECONDS
                ? PodResponses.NONE
                : latest.byNode().getOrDefault(node, PodResponses.NONE);
    }

    /** A node can neither borrow another node's pod nor direct the master to an address outside its own range. */
    private Optional<Duration> probe(ReportedPod pod, Map<String, MeteredNode> nodes) {
        long start = System.nanoTime();
        return nodeOf(pod, nodes)
                .flatMap(node -> Ipv4Range.parse(node.podRange()))
                .flatMap(range -> Ipv4Range.parse(pod.address() + "/32").filter(range::contains))
                .filter(address -> responds.test(address.toString()))
                .map(_ -> Duration.ofNanos(System.nanoTime() - start));
    }

    private void record(long now, ReportedPod pod, Optional<Duration> response) {
        Billable billable = pod.billable();
        int misses = response.isPresent() ? 0 : resultOf(pod).misses() + 1;
        if (misses == MAX_MISSES) {
            LOG.warn(
                    "event=pod-not-charged project={} pod={} node={} cause=\"it does not respond on the pod network\"",
                    billable.project(),
                    billable.pod(),
                    billable.node());
        }
        results.put(
                billable.id(),
                new Result(now, misses, response.orElse(Duration.ZERO).toMillis()));
    }

    private Result resultOf(ReportedPod pod) {
        return results.getOrDefault(pod.billable().id(), Result.WAITING);
    }

    private static Optional<MeteredNode> nodeOf(ReportedPod pod, Map<String, MeteredNode> nodes) {
        return Optional.ofNullable(nodes.get(pod.billable().node()));
    }
}
