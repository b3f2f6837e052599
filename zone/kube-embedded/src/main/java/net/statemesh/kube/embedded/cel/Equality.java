// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import java.util.AbstractList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.stream.IntStream;

/** CEL's {@code ==} with Kubernetes' exception: lists of type {@code set} or {@code map} are equal in any order. */
final class Equality {
    private Equality() {}

    /** A list whose order does not matter for {@link #equal}. */
    static final class UnorderedList extends AbstractList<Object> implements RandomAccess {
        private final List<Object> items;

        UnorderedList(List<Object> items) {
            this.items = items;
        }

        @Override
        public Object get(int index) {
            return items.get(index);
        }

        @Override
        public int size() {
            return items.size();
        }
    }

    static boolean equal(Object left, Object right) {
        return switch (left) {
            case Number a -> right instanceof Number b && sameNumber(a, b);
            case List<?> a -> right instanceof List<?> b && sameItems(a, b);
            case Map<?, ?> a ->
                right instanceof Map<?, ?> b
                        && a.size() == b.size()
                        && a.entrySet().stream()
                                .allMatch(entry -> equal(
                                        Optional.of(entry.getValue()), Optional.ofNullable(b.get(entry.getKey()))));
            case Optional<?> a ->
                right instanceof Optional<?> b
                        && ((a.isPresent() && b.isPresent()) ? equal(a.get(), b.get()) : a.equals(b));
            default -> left.equals(right);
        };
    }

    private static boolean sameNumber(Number a, Number b) {
        return (a instanceof Double || b instanceof Double)
                ? a.doubleValue() == b.doubleValue()
                : a.equals(b) || (a.longValue() >= 0 && a.longValue() == b.longValue());
    }

    private static boolean sameItems(List<?> a, List<?> b) {
        if (a.size() != b.size()) {
            return false;
        }
        if (IntStream.range(0, a.size()).allMatch(i -> equal(a.get(i), b.get(i)))) {
            return true;
        }
        // the items of such a list are unique
        return (a instanceof UnorderedList || b instanceof UnorderedList)
                && new HashSet<Object>(a).equals(new HashSet<Object>(b));
    }
}
