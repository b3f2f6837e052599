// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/**
 * The release that an application serves or rolls out.
 *
 * @param fallback the release to roll back to if this one's replicas do not become ready, if any
 * @param failure why the newest release is not served. Once a rollback completes, that is a later release than
 *     {@code number}. Without {@code rolledBackTo}, the rollout may still succeed.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record CurrentRelease(
        @Required Long number,
        @Nullable Long fallback,
        @Nullable ReleaseFailure failure) {}
