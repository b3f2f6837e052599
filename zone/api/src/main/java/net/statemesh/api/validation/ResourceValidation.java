// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ComputeResources.Amounts;
import org.jspecify.annotations.Nullable;

/** Validates resource requests and limits. */
final class ResourceValidation {
    /** The most CPUs that a Linux kernel supports. */
    private static final long MAX_CPU_MILLIS = 8192_000;
    /**
     * With a lower limit, the container runtime runs out of memory before the container's process starts. Docker has
     * the same minimum.
     */
    private static final long MIN_MEMORY_LIMIT_BYTES = 6 << 20;
    /** One page, the smallest unit of allocation. */
    private static final long MIN_MEMORY_REQUEST_BYTES = 4 << 10;

    private static final Quantity NOTHING = new Quantity("0");

    /** Amounts in the syntax of other tools: 512m, 512MB, 1g, 512. */
    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("([0-9]+(?:\\.[0-9]+)?) ?([kKmMgGtT]?)[iI]?[bB]?");

    private final Violations violations;

    /** The usable amounts of a resource, with inclusive bounds. */
    private record Range(ToLongFunction<Quantity> amount, long least, long most) {
        static final Range CPU = new Range(Quantities::cpuMillis, 1, MAX_CPU_MILLIS);
        static final Range MEMORY_REQUEST = new Range(Quantities::bytes, MIN_MEMORY_REQUEST_BYTES, Long.MAX_VALUE);
        static final Range MEMORY_LIMIT = new Range(Quantities::bytes, MIN_MEMORY_LIMIT_BYTES, Long.MAX_VALUE);

        boolean has(Quantity quantity) {
            try {
                long value = amount.applyAsLong(quantity);
                return value >= least && value <= most;
            } catch (IllegalArgumentException e) {
                return false; // malformed
            }
        }

        String accepted(Quantity given) {
            if (equals(CPU)) {
                return "cores greater than 0, at most " + MAX_CPU_MILLIS / 1000 + ", for example 500m or 2";
            }
            return "a size with its unit, at least " + Quantities.ofBytes(least) + ", for example "
                    + meant(given.toString())
                            .filter(this::has)
                            .map(Quantity::toString)
                            .orElse("128Mi or 2Gi")
                    + (given.toString().endsWith("m") ? " (m stands for thousandths)" : "");
        }

        /** Guesses the intended amount for the error message. A bare number means MiB. */
        private static Optional<Quantity> meant(String typed) {
            Matcher parts = NUMBER_AND_UNIT.matcher(typed);
            if (!parts.matches()) {
                return Optional.empty();
            }
            String unit = parts.group(2).isEmpty() ? "M" : parts.group(2).toUpperCase(Locale.ROOT);
            return Optional.of(new Quantity(parts.group(1) + unit + "i"));
        }
    }

    ResourceValidation(Violations violations) {
        this.violations = violations;
    }

    void check(String field, @Nullable ComputeResources resources) {
        if (resources == null) {
            return;
        }
        Amounts requests = resources.requests() == null ? new Amounts(null, null) : resources.requests();
        Amounts limits = resources.limits() == null ? new Amounts(null, null) : resources.limits();
        pair(field, "cpu", requests.cpu(), limits.cpu(), Range.CPU, Range.CPU);
        pair(field, "memory", requests.memory(), limits.memory(), Range.MEMORY_REQUEST, Range.MEMORY_LIMIT);
    }

    /** Checks a project's memory quota, which must be 0 or enough for one container. */
    void quota(String field, @Nullable Quantity memory) {
        if (!NOTHING.equals(memory)) {
            fits(field, memory, Range.MEMORY_LIMIT);
        }
    }

    private void pair(
            String field,
            String resource,
            @Nullable Quantity request,
            @Nullable Quantity limit,
            Range requests,
            Range limits) {
        boolean requestFits = fits(field + ".requests." + resource, request, requests);
        boolean limitFits = fits(field + ".limits." + resource, limit, limits);
        if (request != null && limit != null && requestFits && limitFits) {
            violations.require(
                    requests.amount().applyAsLong(request) <= limits.amount().applyAsLong(limit),
                    field + ".requests." + resource,
                    request,
                    "at most the limit, " + limit);
        }
    }

    private boolean fits(String field, @Nullable Quantity quantity, Range range) {
        if (quantity == null || range.has(quantity)) {
            return true;
        }
        violations.add(field, quantity, range.accepted(quantity));
        return false;
    }
}
