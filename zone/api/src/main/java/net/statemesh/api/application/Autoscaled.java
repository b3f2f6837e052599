// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The autoscaler's latest decision. It is kept in the status, which a deploy does not overwrite.
 *
 * @param generation the application's generation at the decision
 * @param why a human-readable description of the measurement
 * @param since an RFC 3339 time
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Autoscaled(
        Integer replicas,
        Long generation,
        @Nullable String why,
        @Nullable String since) {
    public Autoscaled {
        replicas = Absent.or(replicas, 0);
        generation = Absent.or(generation, 0L);
    }
}
