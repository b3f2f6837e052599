// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What the autoscaler has decided last. It is kept in the status, where no deploy writes.
 *
 * @param generation of the application at that moment
 * @param why for people: what was measured
 * @param since RFC 3339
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
