// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.dependents.Dependent;

/** Deletes the parts of a database. It needs no running server, so a paused project can stop paying for the volume. */
record DatabaseRemoval(DatabaseObservation seen) {
    /** Returns the objects for which a deleted database keeps serving. */
    List<Dependent> users() {
        if (!seen.database().state().hasBeenReady()
                || Reason.DELETING.equals(seen.database().state().reason())) {
            return List.of();
        }
        // Without its volume it cannot serve anyone, and a restore may need its name.
        List<Dependent> workloads =
                seen.claim() == null ? List.of() : seen.project().dependents().ofDatabase(seen.name());
        return Stream.concat(
                        workloads.stream(),
                        seen.restoresInProgress().stream()
                                .filter(_ -> seen.spec().deleteBackups())
                                .map(other -> new Dependent(Dependent.Kind.DATABASE, other.name())))
                .toList();
    }

    /** The server stops first, because it archives its last changes when it does. */
    List<DatabaseStep> steps() {
        Application application = seen.application();
        if (application != null && seen.isPart(application)) {
            return application.isMarkedForDeletion() ? List.of() : List.of(new DatabaseStep.Delete(application));
        }
        if (application == null
                && seen.project().pods().stream()
                        .anyMatch(pod -> !StatusConditions.isFinished(pod)
                                && seen.server()
                                        .equals(ObjectMetadata.labels(pod).get(Labels.APPLICATION)))) {
            return List.of();
        }
        List<DatabaseStep> steps = new ArrayList<>();
        PersistentVolumeClaim claim = seen.claim();
        Optional<ServerSecret> stored = ServerSecret.of(seen.database(), seen.project());
        Archives archives = new Archives(seen);
        boolean deletesArchive = seen.spec().deleteBackups()
                || (!archives.wasInUse() && stored.map(ServerSecret::repository).isEmpty());
        Optional<Bucket> bucket =
                seen.project().bucket(seen.archive()).filter(seen::isPart).filter(_ -> deletesArchive);
        if (seen.database().state().hasBeenReady()) {
            Optional<Secret> passphrase = seen.project().secret(seen.archive()).filter(_ -> deletesArchive);
            steps.add(new DatabaseStep.Keep(claim, bucket.orElse(null), passphrase.orElse(null)));
        }
        if (claim != null && (seen.createdClaim() || seen.database().state().hasBeenReady())) {
            steps.add(new DatabaseStep.Delete(claim));
        }
        if (deletesArchive) {
            bucket.map(DatabaseStep.Erase::new).ifPresent(steps::add);
            deletion(seen.archive()).ifPresent(steps::add);
        } else {
            // The server's Secret may have the last copy of the passphrase.
            stored.map(ServerSecret::repository)
                    .flatMap(repository ->
                            new DatabaseBlueprint(seen).secret(seen.archive(), archives.entries(repository)))
                    .ifPresent(steps::add);
        }
        deletion(DatabaseSecret.name(seen.name())).ifPresent(steps::add);
        deletion(DatabaseNames.serverSecret(seen.name())).ifPresent(steps::add);
        steps.add(new DatabaseStep.Finish());
        return Collections.unmodifiableList(steps);
    }

    private Optional<DatabaseStep> deletion(String secret) {
        return seen.project().secret(secret).filter(seen::isPart).map(DatabaseStep.Delete::new);
    }
}
