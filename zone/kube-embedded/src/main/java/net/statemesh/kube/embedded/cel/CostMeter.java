// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import dev.cel.common.ast.CelExpr;
import dev.cel.runtime.CelEvaluationListener;
import java.util.Collection;
import java.util.Map;

/**
 * Limits the work that the rules of one object cause. Each evaluated expression costs one unit, plus one for every ten
 * characters, items or entries of its result. A meter serves one validation, on one thread.
 */
final class CostMeter implements CelEvaluationListener {
    /** Twice the limit of Kubernetes, which does not charge for constants and logical operators. */
    static final long MAX_RULE_COST = 2_000_000;

    static final long MAX_OBJECT_COST = 10_000_000;
    private static final int ELEMENTS_PER_UNIT = 10;

    private long ruleCost;
    private long objectCost;

    void startRule() {
        ruleCost = 0;
    }

    /**
     * CEL lets {@code ||} and {@code &&} absorb errors, so callers must ask this instead of relying on the exception.
     */
    boolean isExceeded() {
        return ruleCost > MAX_RULE_COST || objectCost > MAX_OBJECT_COST;
    }

    String explanation() {
        return ruleCost > MAX_RULE_COST
                ? "the rule exceeds the cost limit of " + MAX_RULE_COST + " units"
                : "the rules of this object exceed the cost budget of " + MAX_OBJECT_COST + " units";
    }

    @Override
    public void callback(CelExpr expression, Object result) {
        long cost = 1L + (isAccumulator(expression) ? 0 : size(result) / ELEMENTS_PER_UNIT);
        ruleCost += cost;
        objectCost += cost;
        if (isExceeded()) {
            throw new IllegalStateException(explanation());
        }
    }

    /** The result of {@code map} or {@code filter} passes through every iteration without being read. */
    private static boolean isAccumulator(CelExpr expression) {
        return switch (expression.getKind()) {
            case IDENT -> expression.ident().name().startsWith("@");
            case CALL -> expression.call().args().stream().anyMatch(CostMeter::isAccumulator);
            default -> false;
        };
    }

    private static int size(Object value) {
        return switch (value) {
            case String text -> text.length();
            case Collection<?> items -> items.size();
            case Map<?, ?> entries -> entries.size();
            default -> 0;
        };
    }
}
