// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Quantities;
import net.statemesh.api.Reason;
import net.statemesh.api.project.DeletedProjects;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectPhase;
import net.statemesh.api.project.ProjectStatus;
import net.statemesh.api.project.ProjectUsage;
import net.statemesh.zone.plan.Conditions;
import net.statemesh.zone.plan.application.Allowance;
import org.jspecify.annotations.Nullable;

/** Computes a project's status. */
public final class ProjectSummary {
    /** Every project stores the message, and is written again when it changes. */
    private static final int MAX_NAMED_NODES = 10;

    private final Project project;
    private final String actor;
    private final Instant now;
    private final List<String> unwalled;

    /**
     * Creates the summary.
     *
     * @param unwalled the nodes that do not enforce network policies
     */
    public ProjectSummary(Project project, String actor, Instant now, List<String> unwalled) {
        this.project = project;
        this.actor = actor;
        this.now = now;
        this.unwalled = List.copyOf(unwalled);
    }

    public ProjectStatus ready(Collection<Pod> pods, int applications) {
        Allowance used = Allowance.used(pods);
        ProjectUsage usage = new ProjectUsage(
                Quantities.ofCpuMillis(used.cpuMillis()),
                Quantities.ofBytes(used.memoryBytes()),
                (int) used.pods(),
                applications);
        return status(ProjectPhase.READY, usage, true, Reason.READY, null);
    }

    public ProjectStatus namespaceTaken() {
        return status(
                ProjectPhase.FAILED,
                null,
                false,
                Reason.NAMESPACE_TAKEN,
                "a namespace '" + project.getMetadata().getName()
                        + "' exists that belongs to no project: choose another name, or delete that namespace");
    }

    public ProjectStatus nameRetired() {
        return status(
                ProjectPhase.FAILED,
                null,
                false,
                Reason.NAME_RETIRED,
                "a deleted project of another owner had this name: choose another name, or set the annotation "
                        + DeletedProjects.REUSE + "=true");
    }

    public ProjectStatus notIsolated() {
        return status(
                ProjectPhase.FAILED,
                null,
                false,
                Reason.ISOLATION_UNAVAILABLE,
                "the cluster was not seen to enforce network policies, so projects could reach each other: the"
                        + " administrator must install a network plugin that does and keep the console's pod ready, or"
                        + " run zone install with --allow-unisolated");
    }

    /** Returns the status during deletion, with a message about what remains. */
    public ProjectStatus deleting(String left) {
        return status(ProjectPhase.DELETING, null, false, Reason.DELETING, left);
    }

    private ProjectStatus status(
            ProjectPhase phase, @Nullable ProjectUsage usage, boolean ready, String reason, @Nullable String message) {
        ProjectStatus before = Objects.requireNonNullElse(project.getStatus(), ProjectStatus.NONE);
        Conditions conditions = new Conditions(before.conditions(), actor, now)
                .set(ConditionTypes.READY, ready, reason, message)
                .set(
                        ConditionTypes.ISOLATED,
                        unwalled.isEmpty(),
                        unwalled.isEmpty() ? Reason.POLICIES_ENFORCED : Reason.DATAPATH_ABSENT,
                        unwalled.isEmpty()
                                ? null
                                : "network policies exist, but StateMesh does not enforce them on " + namedNodes());
        return new ProjectStatus(
                phase,
                Objects.requireNonNullElse(project.getMetadata().getGeneration(), 0L),
                usage,
                conditions.list(),
                before.budget());
    }

    private String namedNodes() {
        int named = Math.min(unwalled.size(), MAX_NAMED_NODES);
        return String.join(", ", unwalled.subList(0, named)) + (named < unwalled.size() ? " and other nodes" : "");
    }
}
