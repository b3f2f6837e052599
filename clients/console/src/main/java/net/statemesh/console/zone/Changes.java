// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.zone;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.IntConsumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;

/** Changes of several steps that the console makes with its own permissions. */
public final class Changes {
    private Changes() {}

    /** Runs a change on a thread of its own, so that a client cannot stop it halfway by closing its connection. */
    public static void complete(Runnable change) {
        try {
            CompletableFuture.runAsync(change, Thread::startVirtualThread).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /**
     * Creates an object within a limit that all instances of the console share. Each counts again after it has created
     * its object, and deletes it if there are too many. The last one to count sees all the others, so the limit holds
     * without a lock, unless an instance crashes in between.
     *
     * @param requireWithinLimit throws if the existing objects and this many more exceed the limit
     */
    public static void createWithinLimit(
            ApiClient api, String collection, JsonNode object, IntConsumer requireWithinLimit) {
        requireWithinLimit.accept(1);
        api.create(collection, object);
        try {
            requireWithinLimit.accept(0);
        } catch (StateMeshException e) {
            UserObjects.delete(
                    api, collection + "/" + object.at("/metadata/name").asText());
            throw e;
        }
    }
}
