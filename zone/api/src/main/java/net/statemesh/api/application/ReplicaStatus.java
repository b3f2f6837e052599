// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of one replica.
 *
 * @param name the pod's name
 * @param node absent until it is scheduled
 * @param restarts the total of its containers
 * @param reason one of {@link net.statemesh.api.Reason}; absent if it is ready or only needs time
 * @param since when it entered this state (RFC 3339, UTC)
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ReplicaStatus(
        @Required String name,
        @Nullable String node,
        @Required ReplicaState state,
        Integer restarts,
        @Nullable String reason,
        @Nullable String message,
        @Nullable String revision,
        @Nullable String since) {
    public ReplicaStatus {
        restarts = Absent.or(restarts, 0);
    }
}
