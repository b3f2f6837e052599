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
 * Applies one autoscaler's {@code spec.behavior}, using its recent proposals and sizes. A new leader treats the current
 * size as just proposed, so it scales down only after a full window. Not thread-safe.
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
    /** The replica count at each evaluation. */
    private final List<Entry> sizes = new ArrayList<>();

    /** Moves towards the proposal as far as all proposals in the stabilization windows allow. */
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

    /** Moves towards the wanted count as far as the policies allow, measured from the start of each policy's period. */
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
