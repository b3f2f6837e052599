// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** How much each router lets through. What is counted are requests; for TCP connections, and for UDP datagrams. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record TrafficLimits(
        @Min(1) @Max(MAX_COUNT) @JsonPropertyDescription("Of one client: an IPv4 address or an IPv6 /64.") @Nullable
        Integer perSecond,

        @Min(1) @Max(MAX_COUNT) @JsonPropertyDescription("The same, for fewer than one a second.") @Nullable
        Integer perMinute,

        @Min(1)
        @Max(MAX_COUNT)
        @JsonPropertyDescription("What a client may send at once; absent: ten times perSecond, or perMinute.")
        @Nullable
        Integer burst,

        @Min(1) @Max(MAX_COUNT) @JsonPropertyDescription("Of all clients together.") @Nullable
        Integer totalPerSecond,

        @Min(MIN_BYTES_PER_SECOND) @JsonPropertyDescription("Sent to all clients together.") @Nullable
        Long bytesPerSecond,

        @JsonPropertyDescription("true: one count for all entrypoints of the application that say so.") @Nullable
        Boolean shared,

        @JsonPropertyDescription("true: nobody is refused or slowed; apps traffic shows who would be.") @Nullable
        Boolean countOnly) {
    public static final int MAX_COUNT = 1_000_000;
    public static final int MIN_BYTES_PER_SECOND = 10_000;
}
