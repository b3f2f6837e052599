// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import net.statemesh.api.dependents.InUse;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.daemon.Retry;

/** Waits for the steps of a deletion. */
final class Removals {
    /** A minute in all. */
    private static final Retry WHILE_IN_USE = new Retry(
            120,
            _ -> Duration.ofMillis(500),
            failure -> failure instanceof StateMeshException refusal
                    && refusal.code().equals(InUse.REFUSED));

    private Removals() {}

    /** Waits until the zone has noticed that the users of a store are deleted, and otherwise throws its refusal. */
    static void awaitUnused(ApiClient api, String path) {
        WHILE_IN_USE.run(() -> api.checkDeletion(path));
    }

    /** Whether no matching object has the name within the time. */
    static boolean awaitGone(
            ApiClient api, String collection, String name, Predicate<JsonNode> matches, Duration timeout) {
        return new ObjectStates(api, collection, name)
                .await(
                        timeout,
                        found -> Optional.of(true)
                                .filter(_ -> found.filter(matches).isEmpty()))
                .isPresent();
    }
}
