// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.run;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.Hostnames;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.application.Schedule;
import net.statemesh.api.application.Task;
import org.jspecify.annotations.Nullable;

/**
 * What a run executes: an image, or an application's first container with its variables, files, secrets and network
 * policies.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record RunSpec(
        @Size(min = 1, max = Hostnames.MAX_APPLICATION_NAME_LENGTH)
        @JsonPropertyDescription("The application whose first container and mounts the run uses.")
        @Nullable
        String application,

        @JsonPropertyDescription("The release number. Defaults to the serving release.") @Nullable
        Long release,

        @Size(min = 1, max = 1024)
        @JsonPropertyDescription("The image to run. With an application, it replaces that application's image.")
        @Nullable
        String image,

        @JsonPropertyDescription("The command, which replaces the image's entrypoint and arguments.")
        List<String> command,

        @Size(max = ContainerSpec.MAX_ENV) @JsonPropertyDescription("Environment variables to add or override.")
        List<EnvVariable> env,

        @Nullable ComputeResources resources,

        @Size(max = ApplicationSpec.MAX_PULL_SECRETS) List<String> imagePullSecrets,

        @Min(1)
        @Max(Task.MAX_TIMEOUT_SECONDS)
        @Default("3600")
        @JsonPropertyDescription("Maximum run time in seconds. The same limit applies to waiting for the start.")
        Integer timeoutSeconds,

        @JsonPropertyDescription("If true, the run is cancelled.")
        Boolean cancelled,

        @Size(max = 63) @JsonPropertyDescription("Set by the master: release, or schedule/NAME.") @Nullable
        String cause,

        @Min(0)
        @Max(LAST_EPOCH_SECOND)
        @JsonPropertyDescription("Set by the master: the scheduled time, in seconds since the Unix epoch.")
        @Nullable
        Long dueEpochSecond) {
    public static final String RELEASE = "release";

    /** The end of the year 9999. */
    private static final long LAST_EPOCH_SECOND = 253_402_300_799L;

    public RunSpec {
        command = Absent.list(command);
        env = Absent.list(env);
        imagePullSecrets = Absent.list(imagePullSecrets);
        timeoutSeconds = Absent.or(timeoutSeconds, Task.DEFAULT_TIMEOUT_SECONDS);
        cancelled = Absent.or(cancelled, false);
    }

    /** Creates the spec of a run that the master starts for an application. */
    public static RunSpec of(String application, long release, Task task, String cause, @Nullable Instant due) {
        return new RunSpec(
                application,
                release,
                null,
                task.command(),
                List.of(),
                null,
                List.of(),
                task.timeoutSeconds(),
                false,
                cause,
                due == null ? null : due.getEpochSecond());
    }

    public static String causeOf(Schedule schedule) {
        return "schedule/" + schedule.name();
    }
}
