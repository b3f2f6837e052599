// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.job;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicy;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyOnExitCodesRequirement;
import io.fabric8.kubernetes.api.model.batch.v1.PodFailurePolicyRule;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.StatusConditions;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Pods;
import org.jspecify.annotations.Nullable;

/** Evaluates {@code spec.podFailurePolicy} for a failed pod. The first matching rule applies. */
final class FailurePolicy {
    static final String IGNORE = "Ignore";
    static final String FAIL_JOB = "FailJob";
    static final String FAIL_INDEX = "FailIndex";

    /** A rule's action and its explanation, which is empty if no rule matches. */
    record Verdict(String action, String why) {
        static final Verdict COUNT = new Verdict("Count", "");
    }

    private FailurePolicy() {}

    static Verdict judge(@Nullable PodFailurePolicy policy, Pod pod) {
        List<PodFailurePolicyRule> rules = policy == null ? List.of() : policy.getRules();
        for (int i = 0; i < rules.size(); i++) {
            PodFailurePolicyRule rule = rules.get(i);
            Optional<String> fits =
                    rule.getOnExitCodes() == null ? byCondition(rule, pod) : byExitCode(rule.getOnExitCodes(), pod);
            if (fits.isPresent()) {
                return new Verdict(
                        rule.getAction(), fits.get() + " matching " + rule.getAction() + " rule at index " + i);
            }
        }
        return Verdict.COUNT;
    }

    private static Optional<String> byExitCode(PodFailurePolicyOnExitCodesRequirement codes, Pod pod) {
        return Pods.containers(pod)
                .filter(container -> codes.getContainerName() == null
                        || codes.getContainerName().equals(container.getName()))
                .filter(container -> exitCode(container) != 0)
                .filter(container ->
                        codes.getValues().contains(exitCode(container)) == "In".equals(codes.getOperator()))
                .findFirst()
                .map(container -> "Container " + container.getName() + " for pod " + key(pod)
                        + " failed with exit code " + exitCode(container));
    }

    private static Optional<String> byCondition(PodFailurePolicyRule rule, Pod pod) {
        return rule.getOnPodConditions().stream()
                .filter(pattern -> StatusConditions.of(pod, pattern.getType())
                        .filter(condition -> Objects.requireNonNullElse(pattern.getStatus(), "True")
                                .equals(condition.getStatus()))
                        .isPresent())
                .findFirst()
                .map(pattern -> "Pod " + key(pod) + " has condition " + pattern.getType());
    }

    private static int exitCode(ContainerStatus container) {
        ContainerState state = container.getState();
        return state == null || state.getTerminated() == null
                ? 0
                : Counts.of(state.getTerminated().getExitCode());
    }

    private static String key(Pod pod) {
        return pod.getMetadata().getNamespace() + "/" + Metadata.name(pod);
    }
}
