// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.funds;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Annotations;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Reason;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.project.ProjectStatus;
import net.statemesh.api.project.SpendBudget;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.FundingState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses a project by deleting its pods, under a quota that refuses new pods and storage. That stops every kind of
 * workload without changing its spec.
 */
record Pauses(ZoneView zone) {
    private static final String ACTOR = "billing";

    /** A pod cannot run unpaid by asking for a long termination. */
    private static final long MAX_GRACE_SECONDS = 300;

    private static final Logger LOG = LoggerFactory.getLogger(Pauses.class);

    /**
     * A failure does not hold up other projects. The next call completes the work, but does not repeat the
     * announcement.
     */
    void apply(BilledProject project, FundingState state, Optional<String> announcement, Instant now) {
        String name = project.name();
        announcement.ifPresent(message -> {
            LOG.info("project={} reason={} message=\"{}\"", name, state.reason(), message);
            report(
                    name,
                    new ObjectReferenceBuilder()
                            .withApiVersion(ApiGroup.API_VERSION)
                            .withKind("Project")
                            .withNamespace(name)
                            .withName(name)
                            .withUid(project.uid())
                            .build(),
                    state.reason(),
                    message,
                    now);
        });
        attempt(name, () -> {
            state.pause().ifPresent(pause -> pause(name, pause, now));
            for (Pause other : Pause.ofBilling()) {
                if (!state.pause().equals(Optional.of(other)) && zone.hasQuota(name, other)) {
                    zone.client()
                            .resourceQuotas()
                            .inNamespace(name)
                            .withName(other.quota())
                            .delete();
                }
            }
        });
    }

    /** Tells the master what the spend limit covers, so that it holds back replicas that would cause a pause. */
    void publish(BilledProject project, Optional<SpendBudget> budget) {
        zone.cached(project.name(), project.uid())
                .filter(found ->
                        !budget.equals(Optional.ofNullable(found.getStatus()).map(ProjectStatus::budget)))
                .ifPresent(found -> attempt(project.name(), () -> {
                    ObjectNode patch = JsonNodeFactory.instance.objectNode();
                    patch.putObject("status").putPOJO("budget", budget.orElse(null));
                    zone.client()
                            .resource(found)
                            .subresource("status")
                            .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
                }));
    }

    private void pause(String project, Pause pause, Instant now) {
        if (!zone.hasQuota(project, pause)) {
            zone.client()
                    .resource(new ResourceQuotaBuilder()
                            .withNewMetadata()
                            .withNamespace(project)
                            .withName(pause.quota())
                            .endMetadata()
                            .withNewSpec()
                            .addToHard("pods", new Quantity("0"))
                            .addToHard("requests.storage", new Quantity("0"))
                            .endSpec()
                            .build())
                    .create();
        }
        for (Pod pod : zone.activePods(project).toList()) {
            ObjectMeta metadata = pod.getMetadata();
            if (Objects.requireNonNullElse(metadata.getDeletionGracePeriodSeconds(), Long.MAX_VALUE)
                    > MAX_GRACE_SECONDS) {
                report(
                        project,
                        new ObjectReferenceBuilder()
                                .withApiVersion("v1")
                                .withKind("Pod")
                                .withNamespace(project)
                                .withName(metadata.getName())
                                .withUid(metadata.getUid())
                                .build(),
                        pause.reason(),
                        pause.message(),
                        now);
                long grace =
                        Objects.requireNonNullElse(pod.getSpec().getTerminationGracePeriodSeconds(), MAX_GRACE_SECONDS);
                zone.client()
                        .resource(pod)
                        .withGracePeriod(Math.clamp(grace, 1, MAX_GRACE_SECONDS))
                        .delete();
            }
        }
    }

    private void report(String project, ObjectReference about, String reason, String message, Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        attempt(
                project,
                () -> zone.client()
                        .resource(new EventBuilder()
                                .withNewMetadata()
                                .withNamespace(project)
                                .withGenerateName(ACTOR + "-")
                                .addToAnnotations(Annotations.ACTOR, ACTOR)
                                .endMetadata()
                                .withInvolvedObject(about)
                                .withType(reason.equals(Reason.FUNDED) ? "Normal" : "Warning")
                                .withReason(reason)
                                .withMessage(message)
                                .withNewSource()
                                .withComponent(ACTOR)
                                .endSource()
                                .withFirstTimestamp(time)
                                .withLastTimestamp(time)
                                .withCount(1)
                                .build())
                        .create());
    }

    private static void attempt(String project, Runnable write) {
        try {
            write.run();
        } catch (KubernetesClientException e) {
            LOG.warn("project={} event=write-failed cause=\"{}\"", project, e.getMessage());
        }
    }
}
