// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BinaryOperator;
import net.statemesh.api.Sidecars;
import org.jspecify.annotations.Nullable;

/** Computes the effective resource requests of a pod. */
public final class Requests {
    private Requests() {}

    /** Returns the peak requests of the containers that run together, plus the pod's overhead. */
    public static Map<String, BigDecimal> of(PodSpec spec) {
        Map<String, BigDecimal> containers = Sidecars.mostAtOneTime(
                spec,
                Requests::ofContainer,
                Map.of(),
                (one, other) -> joined(one, other, BigDecimal::add),
                (one, other) -> joined(one, other, BigDecimal::max));
        return joined(containers, amounts(spec.getOverhead()), BigDecimal::add);
    }

    /** A missing request defaults to the limit. */
    private static Map<String, BigDecimal> ofContainer(Container container) {
        ResourceRequirements resources = container.getResources();
        if (resources == null) {
            return Map.of();
        }
        Map<String, BigDecimal> own = new HashMap<>(amounts(resources.getLimits()));
        own.putAll(amounts(resources.getRequests()));
        return Collections.unmodifiableMap(own);
    }

    private static Map<String, BigDecimal> amounts(@Nullable Map<String, Quantity> quantities) {
        Map<String, BigDecimal> amounts = new HashMap<>();
        if (quantities != null) {
            quantities.forEach((name, quantity) -> amounts.put(name, quantity.getNumericalAmount()));
        }
        return amounts;
    }

    private static Map<String, BigDecimal> joined(
            Map<String, BigDecimal> one, Map<String, BigDecimal> other, BinaryOperator<BigDecimal> join) {
        Map<String, BigDecimal> all = new HashMap<>(one);
        other.forEach((name, amount) -> all.merge(name, amount, join));
        return all;
    }
}
