// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/**
 * A copy of one accepted application spec. It changes only when one of its variables becomes a secret.
 *
 * @param number counts from 1 within the application
 * @param generation the application's generation at that time
 * @param revision a hash of the fields that affect pods
 * @param changedBy the user who made the change, or else the field manager, if known
 * @param template the whole spec; a rollback ignores its {@code replicas}, {@code stopped}, {@code autoscaling} and
 *     {@code canaryPercent}
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ReleaseSpec(
        @Required String application,
        @Required Long number,
        Long generation,
        @Required String revision,
        @Nullable String changedBy,
        @Required ApplicationSpec template) {
    public ReleaseSpec {
        generation = Absent.or(generation, 0L);
    }
}
