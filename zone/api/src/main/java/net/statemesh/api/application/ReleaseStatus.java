// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of a release. Times are in RFC 3339, UTC.
 *
 * @param readyReplicas the peak number of ready replicas during its rollout
 * @param progressedAt when the progress deadline last restarted, usually because a further replica became ready
 * @param servedAt when its rollout completed, if ever; a release that keeps the serving revision needs none
 * @param failure why it is not, or was not, served
 * @param images the digests to which its tags are pinned, as {@code REPOSITORY@DIGEST} by container
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ReleaseStatus(
        ReleaseState state,
        Integer readyReplicas,
        @Nullable String progressedAt,
        @Nullable String servedAt,
        @Nullable ReleaseFailure failure,
        Map<String, String> images) {
    public ReleaseStatus {
        state = Absent.or(state, ReleaseState.ROLLING_OUT);
        readyReplicas = Absent.or(readyReplicas, 0);
        images = Absent.map(images);
    }

    /** Returns the status of a new release. */
    public static ReleaseStatus startedAt(String time) {
        return new ReleaseStatus(ReleaseState.ROLLING_OUT, 0, time, null, null, Map.of());
    }

    public ReleaseStatus withState(ReleaseState next) {
        return new ReleaseStatus(next, readyReplicas, progressedAt, servedAt, failure, images);
    }

    public ReleaseStatus withFailure(ReleaseFailure other) {
        return new ReleaseStatus(state, readyReplicas, progressedAt, servedAt, other, images);
    }
}
