// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.util.List;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.api.application.Phase;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Rollout;
import net.statemesh.cli.application.RolloutErrors;
import net.statemesh.cli.application.Statuses;

/**
 * Waits for an application's rollout. Only a node may know which volumes an image declares, so the deploy is repeated
 * with them if the node refuses to start it.
 *
 * @param addsVolumes false for a manifest, whose author decides what it mounts
 */
record RolloutWait(DeployContext context, DeployMode mode, boolean addsVolumes) {
    /** Each repetition serves one container. */
    private static final int MAX_REPETITIONS = 4;

    ApplicationView await(ApplicationView written, int toleratedRestarts) {
        ApplicationView latest = written;
        for (int repetitions = 0; ; repetitions++) {
            try {
                return new Rollout(context.applications(), context.listener(), toleratedRestarts)
                        .await(
                                latest.name(),
                                latest.object().at("/metadata/generation").asLong(),
                                latest.wantedReplicas() == 0 ? Phase.STOPPED : Phase.SERVING,
                                mode.timeout());
            } catch (StateMeshException failure) {
                if (!addsVolumes || repetitions == MAX_REPETITIONS) {
                    throw failure;
                }
                latest = withVolumes(latest, failure);
            }
        }
    }

    private ApplicationView withVolumes(ApplicationView written, StateMeshException failure) {
        ApplicationSpec spec = Statuses.spec(written.object());
        List<String> declared = failure.code().equals(RolloutErrors.forReason(Reason.CONTAINER_NOT_STARTED))
                ? ImageVolumes.pathsIn(String.join("\n", failure.evidence()))
                : List.of();
        DeployedImages images = new DeployedImages(context);
        ApplicationSpec changed = images.withVolumes(written.name(), spec, declared);
        if (changed.equals(spec)) {
            throw failure;
        }
        DeployMode once = new DeployMode(false, false, false, mode.timeout(), mode.accepted());
        return new Deployment(context, once, images)
                .fromSpec(context.applications().find(written.name()), changed)
                .view();
    }
}
