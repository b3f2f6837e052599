// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the violations of one validation in the order in which they are found. It is not thread-safe. */
final class Violations {
    private final List<Violation> found = new ArrayList<>();

    void add(String field, @Nullable Object value, String accepted) {
        found.add(new Violation(field, value == null ? "" : value.toString(), accepted));
    }

    void add(Violation violation) {
        found.add(violation);
    }

    void require(boolean holds, String field, @Nullable Object value, String accepted) {
        if (!holds) {
            add(field, value, accepted);
        }
    }

    /** Accepts an absent amount. */
    void requireBetween(String field, @Nullable Quantity amount, String min, String max) {
        require(
                amount == null
                        || (amount.compareTo(new Quantity(min)) >= 0 && amount.compareTo(new Quantity(max)) <= 0),
                field,
                amount,
                min + " to " + max + ", with its unit");
    }

    /** Adds a violation for a null or empty value. Returns whether it is not null. */
    boolean present(@Nullable Object value, String field, String accepted) {
        require(value != null && !value.toString().isEmpty(), field, value, accepted);
        return value != null;
    }

    List<Violation> list() {
        return List.copyOf(found);
    }

    /** Reports duplicate values. */
    final class Unique {
        private final Set<Object> seen = new HashSet<>();
        private final String accepted;

        Unique(String accepted) {
            this.accepted = accepted;
        }

        void check(String field, Object value) {
            check(field, value, value);
        }

        /** @param written the value as the user wrote it */
        void check(String field, Object value, Object written) {
            require(seen.add(value), field, written, accepted);
        }
    }
}
