// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.run;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.ReleaseFailure;
import org.jspecify.annotations.Nullable;

/**
 * The observed state of a run, which is final once the run has finished. The reason is one of
 * {@link net.statemesh.api.Reason}. The exit code is absent unless the command exited or was killed by a signal.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record RunStatus(
        @JsonPropertyDescription("State of the run. It does not change once the run has ended.")
        RunPhase phase,

        @JsonPropertyDescription("Machine-readable reason why the run waits or why it ended.") @Nullable
        String reason,

        @JsonPropertyDescription("Human-readable description of the reason.") @Nullable
        String message,

        @JsonPropertyDescription("Time of the last change of phase or reason, in RFC 3339.") @Nullable
        String since,

        @JsonPropertyDescription("Name of the pod, once it was created.") @Nullable
        String pod,

        @JsonPropertyDescription("Node that runs the pod.") @Nullable
        String node,

        @JsonPropertyDescription("Exit code of the command, once it has exited.") @Nullable
        Integer exitCode,

        @JsonPropertyDescription("Last output lines of a failed command.") @Size(max = ReleaseFailure.MAX_LOG_LINES)
        List<String> logLines) {
    public static final RunStatus NEW = new RunStatus(RunPhase.PENDING, null, null, null, null, null, null, List.of());

    public RunStatus {
        phase = Absent.or(phase, RunPhase.PENDING);
        logLines = Absent.list(logLines);
    }
}
