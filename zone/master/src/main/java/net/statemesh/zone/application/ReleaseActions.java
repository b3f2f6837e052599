// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Release;
import net.statemesh.api.application.ReleaseFailure;
import net.statemesh.api.application.ReleaseSpec;
import net.statemesh.api.application.ReleaseStatus;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.event.EventRecorder;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.plan.application.ReleaseAction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies a plan's release actions, and records Events for new releases and rollbacks. */
public final class ReleaseActions {
    private static final int NOT_FOUND = 404;
    private static final Logger LOG = LoggerFactory.getLogger(ReleaseActions.class);

    private final KubernetesClient client;
    private final EventRecorder events;
    private final WrittenReleases written;
    private final LastLogLines lastLogLines;
    private final SpecWriter specs;

    ReleaseActions(KubernetesClient client, EventRecorder events, WrittenReleases written) {
        this.client = client;
        this.events = events;
        this.written = written;
        this.lastLogLines = new LastLogLines(client);
        this.specs = new SpecWriter(client);
    }

    /** Applies the actions in order. A concurrent change causes a conflict, and the next reconciliation continues. */
    void perform(Application application, List<ReleaseAction> actions) {
        for (ReleaseAction action : actions) {
            switch (action) {
                case ReleaseAction.Keep(Release release) -> keep(application, release);
                // A release that was just created has a resource version by now.
                case ReleaseAction.Report(Release release, ReleaseStatus status) ->
                    report(written.latest(release), status);
                case ReleaseAction.RollBack rollback -> rollBack(application, rollback);
                case ReleaseAction.Conceal(Release release, ReleaseSpec spec) -> conceal(written.latest(release), spec);
                case ReleaseAction.Forget(Release release) -> forget(release);
            }
        }
    }

    private void keep(Application application, Release release) {
        written.wrote(client.resource(release).create());
        String by = release.getSpec().changedBy() == null
                ? ""
                : " by " + release.getSpec().changedBy();
        LOG.info("released application={} number={}", ObjectKey.of(application), number(release));
        events.record(
                application,
                EventRecorder.NORMAL,
                Reason.RELEASED,
                "release " + number(release) + by + ": image "
                        + release.getSpec().template().containers().getFirst().image());
    }

    private void report(Release release, ReleaseStatus status) {
        written.wrote(ExactStatus.write(client, Release::new, release, withLogLines(release, status)));
    }

    /**
     * Saves the end of the failed replica's log before a rollback deletes it. A termination message has only the last
     * 2 KiB, and a running container has none.
     */
    private ReleaseStatus withLogLines(Release release, ReleaseStatus status) {
        ReleaseFailure failure = status.failure();
        if (failure == null || failure.rolledBackTo() == null) {
            return status;
        }
        List<String> lines = lastLogLines.of(release.getMetadata().getNamespace(), failure);
        if (lines.isEmpty()) {
            return status;
        }
        return status.withFailure(failure.withLogLines(lines));
    }

    private void rollBack(Application application, ReleaseAction.RollBack rollback) {
        Release from = rollback.from();
        Release to = rollback.to();
        ReleaseFailure failure = rollback.failure();
        specs.putBack(application, rollback.template());
        LOG.info(
                "rolled back application={} from={} to={} reason={}",
                ObjectKey.of(application),
                number(from),
                number(to),
                failure.reason());
        events.record(
                application,
                EventRecorder.WARNING,
                Reason.ROLLED_BACK,
                "release " + number(from) + " was rolled back to release " + number(to) + ": " + failure.reason() + ": "
                        + failure.message());
    }

    /** The other copies go first, because nothing recalls the variables after the update. */
    private void conceal(Release release, ReleaseSpec spec) {
        List<EnvVariable> kept = variables(spec).toList();
        new VariableCopies(client, release.getMetadata().getNamespace(), spec.application())
                .remove(variables(release.getSpec())
                        .filter(variable -> !kept.contains(variable))
                        .map(EnvVariable::name)
                        .collect(Collectors.toSet()));
        Release changed = new Release();
        changed.setMetadata(release.getMetadata());
        changed.setSpec(spec);
        changed.setStatus(release.getStatus());
        try {
            written.wrote(client.resource(changed).update());
        } catch (KubernetesClientException e) {
            // A refusal must not keep failed replicas from being replaced. The next reconciliation tries again.
            if (!ReplicaActions.REFUSALS.contains(e.getCode())) {
                throw e;
            }
            LOG.warn("cannot conceal variables release={} status={}", ObjectKey.of(release), e.getCode());
        }
    }

    private static Stream<EnvVariable> variables(ReleaseSpec spec) {
        return spec.template().containers().getFirst().env().stream();
    }

    private void forget(Release release) {
        try {
            ExactDeletion.delete(client, release);
        } catch (KubernetesClientException e) {
            if (e.getCode() != NOT_FOUND) {
                throw e;
            }
        }
    }

    private static @Nullable Long number(Release release) {
        return release.getSpec().number();
    }
}
