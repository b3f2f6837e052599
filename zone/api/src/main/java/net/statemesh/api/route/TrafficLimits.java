// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import org.jspecify.annotations.Nullable;

/** Rate limits, enforced by each router separately. They count HTTP requests, TCP connections or UDP datagrams. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record TrafficLimits(
        @Min(1)
        @Max(MAX_COUNT)
        @JsonPropertyDescription("Rate limit per second for each client (an IPv4 address or an IPv6 /64).")
        @Nullable
        Integer perSecond,

        @Min(1)
        @Max(MAX_COUNT)
        @JsonPropertyDescription("Rate limit per minute for each client, as an alternative to perSecond.")
        @Nullable
        Integer perMinute,

        @Min(1)
        @Max(MAX_COUNT)
        @JsonPropertyDescription("Burst size for each client (default: ten times perSecond, or perMinute).")
        @Nullable
        Integer burst,

        @Min(1) @Max(MAX_COUNT) @JsonPropertyDescription("Rate limit per second for all clients together.") @Nullable
        Integer totalPerSecond,

        @Min(MIN_BYTES_PER_SECOND)
        @JsonPropertyDescription("Limit on the bytes per second sent to all clients together.")
        @Nullable
        Long bytesPerSecond,

        @JsonPropertyDescription(
                "Whether to share the counters with the application's other entrypoints that set this field.")
        @Nullable
        Boolean shared,

        @JsonPropertyDescription("Dry run: do not enforce the limits, and report violations in statemesh apps traffic.")
        @Nullable
        Boolean countOnly) {
    public static final int MAX_COUNT = 1_000_000;
    public static final int MIN_BYTES_PER_SECOND = 10_000;
}
