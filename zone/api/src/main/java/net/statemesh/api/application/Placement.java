// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rules for placing replicas relative to each other and to other applications of the project.
 * {@code PlacementValidation} rejects duplicates and contradictions.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Placement(
        @Size(max = MAX_RULES) @JsonPropertyDescription("Spread the replicas evenly.")
        List<Spread> spread,

        @Size(max = MAX_RULES) @JsonPropertyDescription("Places replicas near those of these applications.")
        List<Neighbour> near,

        @Size(max = MAX_RULES)
        @JsonPropertyDescription(
                "Places replicas away from those of these applications. The application's own name keeps its replicas apart.")
        List<Neighbour> apart,

        @JsonPropertyDescription("Schedules all replicas together, or none of them.") @Nullable
        Gang gang) {
    public static final int MAX_RULES = 8;
    public static final int MAX_SKEW = 100;
    public static final Placement NONE = new Placement(List.of(), List.of(), List.of(), null);

    public Placement {
        spread = Absent.list(spread);
        near = Absent.list(near);
        apart = Absent.list(apart);
    }

    /**
     * Spreads replicas over failure domains, so that the replica counts of two domains differ by at most
     * {@code maxSkew}. Only a required rule enforces this.
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Spread(
            @Required Domain across,
            @Min(1) @Max(MAX_SKEW) @Default("1") Integer maxSkew,
            @Default("Preferred") Rule rule) {
        public Spread {
            maxSkew = Absent.or(maxSkew, 1);
            rule = Absent.or(rule, Rule.PREFERRED);
        }
    }

    /** Affinity or anti-affinity to an application of the same project, within a failure domain. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Neighbour(
            @Required @Size(min = 1, max = 63) @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
            String application,

            @Default("Node") Domain within,
            @Default("Required") Rule rule) {
        public Neighbour {
            within = Absent.or(within, Domain.NODE);
            rule = Absent.or(rule, Rule.REQUIRED);
        }
    }

    /** Gang scheduling, which places all replicas together or none. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Gang(
            @Min(MIN_TIMEOUT_SECONDS)
            @Max(MAX_TIMEOUT_SECONDS)
            @Default("60")
            @JsonPropertyDescription("Seconds after which a gang that could not be placed is reported as timed out.")
            Integer timeoutSeconds) {
        public static final int MIN_TIMEOUT_SECONDS = 1;
        public static final int MAX_TIMEOUT_SECONDS = 86_400;
        public static final int DEFAULT_TIMEOUT_SECONDS = 60;

        public Gang {
            timeoutSeconds = Absent.or(timeoutSeconds, DEFAULT_TIMEOUT_SECONDS);
        }
    }

    /** What happens when no node satisfies a rule. */
    public enum Rule {
        /** The replica waits. */
        @JsonProperty("Required")
        REQUIRED,
        /** The replica goes to the best available node. */
        @JsonProperty("Preferred")
        PREFERRED
    }
}
