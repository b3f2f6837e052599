// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The immutable validator set of one epoch, in canonical order: by descending weight, then ascending ID. This package
 * identifies a validator by its index in that order.
 */
public final class Validators {
    public static final int MAX_VALIDATORS = 1 << 14;

    static final int NOT_A_VALIDATOR = -1;

    private static final Comparator<Validator> CANONICAL =
            Comparator.comparingInt(Validator::weight).reversed().thenComparingLong(Validator::id);

    private final List<Validator> canonical;
    private final int[] weights;
    private final Map<Long, Integer> indexes;
    private final int totalWeight;

    private Validators(List<Validator> canonical) {
        this.canonical = canonical;
        this.weights = canonical.stream().mapToInt(Validator::weight).toArray();
        this.indexes = HashMap.newHashMap(canonical.size());
        long total = 0;
        for (Validator validator : canonical) {
            if (indexes.put(validator.id(), indexes.size()) != null) {
                throw new IllegalArgumentException("validator " + validator.id() + " is listed twice");
            }
            total += validator.weight();
        }
        if (total > Integer.MAX_VALUE) {
            throw new IllegalArgumentException("the total weight " + total + " is above " + Integer.MAX_VALUE);
        }
        this.totalWeight = (int) total;
    }

    /**
     * Creates a set from validators in any order.
     *
     * @throws IllegalArgumentException if there are none or too many, one is listed twice, or the total weight
     *     exceeds 2^31 - 1
     */
    public static Validators of(Collection<Validator> validators) {
        if (validators.isEmpty() || validators.size() > MAX_VALIDATORS) {
            throw new IllegalArgumentException(
                    validators.size() + " validators: an epoch has 1 to " + MAX_VALIDATORS + " of them");
        }
        return new Validators(validators.stream().sorted(CANONICAL).toList());
    }

    public List<Validator> canonical() {
        return canonical;
    }

    public int totalWeight() {
        return totalWeight;
    }

    /** Returns the smallest weight above two thirds of the total. */
    public int quorum() {
        return (int) (totalWeight * 2L / 3) + 1;
    }

    int count() {
        return weights.length;
    }

    int indexOf(long id) {
        Integer index = indexes.get(id);
        return index == null ? NOT_A_VALIDATOR : index;
    }

    long id(int index) {
        return canonical.get(index).id();
    }

    int weight(int index) {
        return weights[index];
    }

    /** Returns the internal array, which callers must not modify. */
    int[] weights() {
        return weights;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Validators that && canonical.equals(that.canonical);
    }

    @Override
    public int hashCode() {
        return canonical.hashCode();
    }

    @Override
    public String toString() {
        return canonical.toString();
    }
}
