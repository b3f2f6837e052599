// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.scaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingPolicy;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HPAScalingRules;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBehavior;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * {@code spec.behavior} of one autoscaler: what it has proposed and done lately holds it back. A new leader begins as if the present number had just been
 * proposed, so it scales down only after a full window. Not safe for use by several threads.
 */
public final class Damping {
    /** The longest window that Kubernetes accepts. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    private static final int DOWN_WINDOW_SECONDS = 300;
    private static final int PERIOD_SECONDS = 15;
    private static final String PERCENT = "Percent";
    private static final List<HPAScalingPolicy> UP = List.of(
            new HPAScalingPolicy(PERIOD_SECONDS, "Pods", 4), new HPAScalingPolicy(PERIOD_SECONDS, PERCENT, 100));
    private static final List<HPAScalingPolicy> DOWN = List.of(new HPAScalingPolicy(PERIOD_SECONDS, PERCENT, 100));

    private record Entry(Instant at, int replicas) {}

    private final List<Entry> proposals = new ArrayList<>();
    /** The number of replicas at each look. */
    private final List<Entry> sizes = new ArrayList<>();

    /** As near to the proposal as all those within the windows agree on. */
    int stabilised(@Nullable HorizontalPodAutoscalerBehavior behavior, int current, int proposed, Instant now) {
        if (proposals.isEmpty()) {
            proposals.add(new Entry(now, current));
        }
        int least = within(proposals, window(behavior == null ? null : behavior.getScaleUp(), 0), now)
                .reduce(proposed, Math::min);
        int most = within(
                        proposals, window(behavior == null ? null : behavior.getScaleDown(), DOWN_WINDOW_SECONDS), now)
                .reduce(proposed, Math::max);
        remember(proposals, proposed, now);
        return Math.clamp(current, least, most);
    }

    /** As near to the wanted number as the policies allow, counted from where each one's period began. */
    int limited(@Nullable HorizontalPodAutoscalerBehavior behavior, int current, int wanted, Instant now) {
        remember(sizes, current, now);
        boolean up = wanted > current;
        HPAScalingRules rules = behavior == null ? null : up ? behavior.getScaleUp() : behavior.getScaleDown();
        String select = rules == null ? "Max" : Objects.requireNonNullElse(rules.getSelectPolicy(), "Max");
        if (select.equals("Disabled")) {
            return current;
        }
        List<HPAScalingPolicy> policies =
                rules == null || rules.getPolicies().isEmpty() ? (up ? UP : DOWN) : rules.getPolicies();
        LongStream steps = policies.stream().mapToLong(policy -> {
            IntStream seen = within(sizes, policy.getPeriodSeconds(), now);
            long start = (up ? seen.min() : seen.max()).orElse(current);
            long by =
                    policy.getType().equals(PERCENT) ? Math.ceilDiv(start * policy.getValue(), 100) : policy.getValue();
            return by - Math.abs(current - start);
        });
        long step =
                Math.clamp((select.equals("Min") ? steps.min() : steps.max()).orElse(0), 0, Math.abs(wanted - current));
        return (int) (up ? current + step : current - step);
    }

    private static int window(@Nullable HPAScalingRules rules, int absent) {
        return rules == null ? absent : Objects.requireNonNullElse(rules.getStabilizationWindowSeconds(), absent);
    }

    private static IntStream within(List<Entry> entries, int seconds, Instant now) {
        return entries.stream()
                .filter(entry -> entry.at().isAfter(now.minusSeconds(seconds)))
                .mapToInt(Entry::replicas);
    }

    private static void remember(List<Entry> entries, int replicas, Instant now) {
        entries.removeIf(entry -> Duration.between(entry.at(), now).abs().compareTo(REMEMBERED) > 0);
        entries.add(new Entry(now, replicas));
    }
}
