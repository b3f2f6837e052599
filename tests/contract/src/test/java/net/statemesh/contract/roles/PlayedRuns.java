// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static net.statemesh.zone.TestZone.await;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.Task;
import net.statemesh.api.run.Run;
import net.statemesh.api.run.RunPhase;
import net.statemesh.api.run.RunSpec;
import net.statemesh.api.run.RunStatus;

/** A release command, and a run that is so old that it goes. */
record PlayedRuns(PlayedCloud zone, String project) {
    void run() {
        zone.deploy(
                project,
                "played-migrated",
                ApplicationSpec.of(ContainerSpec.of("web", "web:1"))
                        .releaseCommand(Task.of("migrate"))
                        .build());
        await().until(() ->
                zone.application(project, "played-migrated").getStatus().phase() == Phase.SERVING);
        zone.stopMaster();
        Run old = new Run();
        old.setMetadata(new ObjectMetaBuilder()
                .withNamespace(project)
                .withName("played-old")
                .build());
        old.setSpec(new RunSpec(null, null, "web:1", null, null, null, null, null, null, null, null));
        Run made = zone.admin().resource(old).create();
        made.setStatus(new RunStatus(RunPhase.SUCCEEDED, null, null, "2020-01-01T00:00:00Z", null, null, 0, null));
        zone.admin().resource(made).updateStatus();
        zone.startMaster();
        await().until(() -> zone.admin().resource(old).get() == null);
    }
}
