// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of a release. Times are in RFC 3339, UTC.
 *
 * @param readyReplicas the peak number of ready replicas during its rollout
 * @param progressedAt when the progress deadline last restarted, usually because a further replica became ready
 * @param servedAt when its rollout completed, if ever; a release that keeps the serving revision needs none
 * @param failure why it is not, or was not, served
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ReleaseStatus(
        ReleaseState state,
        Integer readyReplicas,
        @Nullable String progressedAt,
        @Nullable String servedAt,
        @Nullable ReleaseFailure failure) {
    public ReleaseStatus {
        state = Absent.or(state, ReleaseState.ROLLING_OUT);
        readyReplicas = Absent.or(readyReplicas, 0);
    }

    /** Returns the status of a new release. */
    public static ReleaseStatus startedAt(String time) {
        return new ReleaseStatus(ReleaseState.ROLLING_OUT, 0, time, null, null);
    }

    public ReleaseStatus withState(ReleaseState next) {
        return new ReleaseStatus(next, readyReplicas, progressedAt, servedAt, failure);
    }
}
