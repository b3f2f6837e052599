// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.databases.declaration.Status;
import net.statemesh.zone.image.ServiceImages;
import org.jspecify.annotations.Nullable;

/**
 * What one pass knows about a database.
 *
 * @param image the zone's current image of the engine
 * @param agent null unless a server's container is running
 */
public record DatabaseObservation(
        Database database,
        Surroundings project,
        ServiceImages.State image,
        @Nullable Application application,
        @Nullable PersistentVolumeClaim claim,
        @Nullable Agent agent,
        Instant now) {
    /** The other objects of the project. Each method returns the same result throughout a pass. */
    public interface Surroundings {
        Optional<Secret> secret(String name);

        /** Returns the Secrets of all archives, including those of deleted databases. */
        List<Secret> archives();

        Optional<Bucket> bucket(String name);

        List<Database> databases();

        List<Pod> pods();

        Dependents dependents();
    }

    /**
     * The agent in a server's pod.
     *
     * @param report null if the agent did not respond as expected
     * @param failure why there is no report
     */
    public record Agent(Pod pod, @Nullable Status report, String failure) {}

    String name() {
        return database.name();
    }

    DatabaseSpec spec() {
        return database.getSpec();
    }

    String uid() {
        return database.getMetadata().getUid();
    }

    String server() {
        return DatabaseNames.server(name());
    }

    String archive() {
        return database.archive();
    }

    Optional<Status> report() {
        return Optional.ofNullable(agent).map(Agent::report);
    }

    boolean isPart(HasMetadata object) {
        return name().equals(ObjectMetadata.labels(object).get(DatabaseNames.LABEL));
    }

    /** Whether the claim was created for this Database, and not for an earlier one of the same name. */
    boolean createdClaim() {
        return claim != null && uid().equals(ObjectMetadata.annotations(claim).get(DatabaseBlueprint.CREATED_FOR));
    }

    long requestedBytes() {
        return claim == null
                ? 0
                : Quantities.bytes(claim.getSpec().getResources().getRequests().get(DatabaseBlueprint.STORAGE));
    }

    /** Returns the databases that are still being filled from this one's archive. */
    List<Database> restoresInProgress() {
        return project.databases().stream()
                .filter(other -> !other.name().equals(name()) && !other.state().hasBeenReady())
                .filter(other -> {
                    DatabaseSpec.Restore restore = other.getSpec().restore();
                    return restore != null
                            && (name().equals(restore.database()) || archive().equals(restore.database()));
                })
                .toList();
    }
}
