// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.kube.embedded.cel.Functions.Operand;

/**
 * Kubernetes' list library: {@code isSorted}, {@code sum}, {@code min}, {@code max}, {@code indexOf} and
 * {@code lastIndexOf}.
 */
@SuppressWarnings({"rawtypes", "unchecked"}) // CEL's lists have no element type at run time
final class ListFunctions {
    private static final Operand<Object> ITEM = new Operand<>(TypeParamType.create("T"), Object.class);
    private static final Operand<List> LIST = new Operand<>(ListType.create(ITEM.cel()), List.class);

    private ListFunctions() {}

    static void addTo(Functions functions) {
        functions.member(
                "isSorted",
                LIST,
                SimpleType.BOOL,
                list -> IntStream.range(1, list.size()).allMatch(i -> compare(list.get(i - 1), list.get(i)) <= 0));
        functions.member(
                "min", LIST, ITEM.cel(), list -> Collections.min(notEmpty(list, "min"), ListFunctions::compare));
        functions.member(
                "max", LIST, ITEM.cel(), list -> Collections.max(notEmpty(list, "max"), ListFunctions::compare));
        functions.member("sum", LIST, ITEM.cel(), ListFunctions::sum);
        functions.member("indexOf", LIST, ITEM, SimpleType.INT, (list, item) ->
                (long) positions(list, item).min().orElse(-1));
        functions.member("lastIndexOf", LIST, ITEM, SimpleType.INT, (list, item) ->
                (long) positions(list, item).max().orElse(-1));
    }

    private static IntStream positions(List<Object> list, Object item) {
        return IntStream.range(0, list.size()).filter(i -> Equality.equal(list.get(i), item));
    }

    private static List<Object> notEmpty(List<Object> list, String function) {
        if (list.isEmpty()) {
            throw new IllegalArgumentException(function + " called on empty list");
        }
        return list;
    }

    private static int compare(Object a, Object b) {
        if (a instanceof Comparable comparable && a.getClass() == b.getClass()) {
            return comparable.compareTo(b);
        }
        throw new IllegalArgumentException("the items of the list cannot be compared");
    }

    private static Object sum(List<Object> list) {
        return list.stream().reduce(ListFunctions::add).orElse(0L);
    }

    private static Object add(Object a, Object b) {
        return switch (a) {
            case Long x when b instanceof Long y -> Math.addExact(x, y);
            case Double x when b instanceof Double y -> x + y;
            case Duration x when b instanceof Duration y -> x.plus(y);
            default -> throw new IllegalArgumentException("the items of the list cannot be added");
        };
    }
}
