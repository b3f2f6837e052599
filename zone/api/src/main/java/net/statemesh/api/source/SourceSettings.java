// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.source;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Mounts;
import org.jspecify.annotations.Nullable;

/** The settings of an application that wait for its image. Later changes are made to the Application. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SourceSettings(
        @Min(1) @Max(65_535) @JsonPropertyDescription("The port that gets a public URL.") @Nullable
        Integer port,

        @Min(0) @Max(Integer.MAX_VALUE) @JsonPropertyDescription("The number of replicas.") @Nullable
        Integer replicas,

        @Size(max = 32) @JsonPropertyDescription("The CPU of each replica.") @Nullable
        String cpu,

        @Size(max = 32) @JsonPropertyDescription("The memory of each replica.") @Nullable
        String memory,

        @JsonPropertyDescription("Environment variables.") Map<String, String> env,

        @Size(max = 253)
        @Pattern(SourceNames.SECRET_PATTERN)
        @JsonPropertyDescription("The Secret whose entries are copied into secret variables.")
        @Nullable
        String envSecret,

        @Size(max = ContainerSpec.MAX_ENV) @JsonPropertyDescription("Variables to remove.")
        List<String> unsetEnv,

        @JsonPropertyDescription("The volumes to mount.") List<Mounts.Volume> volumes,

        @Size(max = 16) @JsonPropertyDescription("The databases to connect, each as NAME or NAME:VARIABLE.")
        List<String> databases,

        @Size(max = 4096) @JsonPropertyDescription("The shell command that runs before each release starts.") @Nullable
        String releaseCommand) {
    public static final SourceSettings DEFAULT =
            new SourceSettings(null, null, null, null, Map.of(), null, List.of(), List.of(), List.of(), null);

    public SourceSettings { // The order of variables shows in the Application.
        env = Collections.unmodifiableMap(new LinkedHashMap<>(Absent.or(env, Map.of())));
        unsetEnv = Absent.list(unsetEnv);
        volumes = Absent.list(volumes);
        databases = Absent.list(databases);
    }
}
