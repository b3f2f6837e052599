// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.source;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.ApplicationSpec;
import org.jspecify.annotations.Nullable;

/** Where the code of an application is, and how it is built. Viewers can read it, so it holds no credentials. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SourceSpec(
        @Required
        @Size(max = 1024)
        @Pattern(REPOSITORY_PATTERN)
        @JsonPropertyDescription("The https:// or http:// address of the repository, without credentials.")
        String repository,

        @Size(max = 255)
        @JsonPropertyDescription("The branch, tag or commit. Defaults to the repository's default branch.")
        String branch,

        @Size(max = 1024) @JsonPropertyDescription("The folder to build. Defaults to the top of the repository.")
        String folder,

        @JsonPropertyDescription("How the zone learns of a push. With None, the default, builds start only on request.")
        Trigger trigger,

        @Size(max = 253)
        @Pattern(SourceNames.SECRET_PATTERN)
        @JsonPropertyDescription("The Secret with the keys username and password for a private repository.")
        @Nullable
        String credentialsSecret,

        @Size(max = 253)
        @Pattern(SourceNames.SECRET_PATTERN)
        @JsonPropertyDescription("The Secret whose key named secret authenticates webhooks.")
        @Nullable
        String webhookSecret,

        @Size(max = 253)
        @Pattern(SourceNames.SECRET_PATTERN)
        @JsonPropertyDescription("The Secret whose entries are the build variables.")
        @Nullable
        String variablesSecret,

        @Size(max = ApplicationSpec.MAX_PULL_SECRETS)
        @JsonPropertyDescription("Names of Secrets (kubernetes.io/dockerconfigjson) for private base images.")
        List<String> pullSecrets,

        @JsonPropertyDescription("Overrides for what the builder detects.") @Nullable
        BuildMethod build,

        @JsonPropertyDescription(
                "The settings with which the first build creates the application. Without them, it must exist.")
        @Nullable
        SourceSettings settings,

        @JsonPropertyDescription(
                "Whether builds are refused. The zone sets it when the user who last changed the spec leaves the project.")
        @Nullable
        Boolean suspended) {
    public static final String REPOSITORY_PATTERN = "^https?://[^/@?# ]+/[^@?# ]*$";

    public SourceSpec {
        branch = Absent.or(branch, "");
        folder = Absent.or(folder, "");
        trigger = Absent.or(trigger, Trigger.NONE);
        pullSecrets = Absent.list(pullSecrets);
    }

    public boolean refusesBuilds() {
        return Boolean.TRUE.equals(suspended);
    }

    /** What starts a build after a push. */
    public enum Trigger {
        @JsonProperty("None")
        NONE,
        @JsonProperty("Webhook")
        WEBHOOK,
        @JsonProperty("Poll")
        POLL
    }
}
