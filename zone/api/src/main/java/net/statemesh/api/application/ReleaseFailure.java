// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a release is not served.
 *
 * @param release the release number
 * @param generation the application generation that has this spec
 * @param rolledBackTo the release that took over; absent while this one may still succeed
 * @param reason one of {@link net.statemesh.api.Reason}
 * @param replica the pod that showed the failure, if any
 * @param logLines its container's last output, oldest first
 * @param actor the component that declared the failure
 * @param time when it was first seen (RFC 3339, UTC)
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ReleaseFailure(
        @Required Long release,
        Long generation,
        @Nullable Long rolledBackTo,
        @Required String reason,
        @Required String message,
        @Nullable String replica,
        @Size(max = MAX_LOG_LINES) List<String> logLines,
        @Nullable String actor,
        @Nullable String time) {
    public static final int MAX_LOG_LINES = 20;
    public static final int MAX_LOG_LINE_LENGTH = 512;

    public ReleaseFailure {
        generation = Absent.or(generation, 0L);
        logLines = Absent.list(logLines);
    }

    public ReleaseFailure withLogLines(List<String> lines) {
        return new ReleaseFailure(release, generation, rolledBackTo, reason, message, replica, lines, actor, time);
    }

    /** Returns a copy that records the rollback to release {@code to}. */
    public ReleaseFailure rolledBack(long to) {
        return new ReleaseFailure(release, generation, to, reason, message, replica, logLines, actor, time);
    }
}
