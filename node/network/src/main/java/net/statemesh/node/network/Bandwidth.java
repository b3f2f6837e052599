// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.network;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.cri.SandboxLink;
import net.statemesh.node.process.SystemCommand;

/**
 * Applies the Kubernetes bandwidth annotations of a pod. Each end of the veth shapes what it sends with a token bucket,
 * which queues 50 ms of traffic and drops the rest.
 */
public final class Bandwidth {
    private static final String EGRESS = "kubernetes.io/egress-bandwidth";
    private static final String INGRESS = "kubernetes.io/ingress-bandwidth";
    private static final BigDecimal LEAST = new BigDecimal("1e3");
    private static final BigDecimal MOST = new BigDecimal("1e15");
    private static final String INNER_END = "eth0";
    private static final long LEAST_BURST_BYTES = 32_768;
    /** The burst size is this fraction of one second's traffic. */
    private static final int BURSTS_PER_SECOND = 50;

    private Bandwidth() {}

    /**
     * Shapes a new veth; later annotation changes have no effect. It throws for an invalid rate, and does nothing
     * without such annotations.
     */
    public static void limit(Pod pod, Supplier<SandboxLink> link) {
        OptionalLong sent = bitsPerSecond(pod, EGRESS);
        OptionalLong received = bitsPerSecond(pod, INGRESS);
        if (sent.isPresent() || received.isPresent()) {
            commands(sent, received, link.get()).forEach(command -> SystemCommand.run(NodeErrors.NETWORK, command));
        }
    }

    /** Returns whether the pod has an ingress limit. */
    public static boolean holdsIncoming(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.<String, String>of())
                .containsKey(INGRESS);
    }

    static List<List<String>> commands(OptionalLong sent, OptionalLong received, SandboxLink link) {
        List<List<String>> commands = new ArrayList<>();
        sent.ifPresent(rate -> {
            List<String> inside = new ArrayList<>(List.of("nsenter", "--net=" + link.namespace()));
            inside.addAll(hold(INNER_END, rate));
            commands.add(inside);
        });
        received.ifPresent(rate -> commands.add(hold(link.name(), rate)));
        return commands;
    }

    static OptionalLong bitsPerSecond(Pod pod, String annotation) {
        String text = Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.<String, String>of())
                .get(annotation);
        if (text == null) {
            return OptionalLong.empty();
        }
        try {
            BigDecimal rate = new Quantity(text).getNumericalAmount();
            if (rate.compareTo(LEAST) >= 0 && rate.compareTo(MOST) <= 0) {
                return OptionalLong.of(rate.longValue());
            }
        } catch (IllegalArgumentException e) {
            // The error is thrown below.
        }
        throw new StateMeshException(
                NodeErrors.NETWORK,
                "the annotation " + annotation + " is '" + text + "': use bits per second from 1k to 1P, such as 10M");
    }

    private static List<String> hold(String link, long bitsPerSecond) {
        long burst = Math.max(LEAST_BURST_BYTES, bitsPerSecond / Byte.SIZE / BURSTS_PER_SECOND);
        return List.of(
                "tc",
                "qdisc",
                "replace",
                "dev",
                link,
                "root",
                "tbf",
                "rate",
                bitsPerSecond + "bit",
                "burst",
                Long.toString(burst),
                "latency",
                "50ms");
    }
}
