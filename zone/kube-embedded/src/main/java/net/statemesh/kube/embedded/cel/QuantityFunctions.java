// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import static net.statemesh.kube.embedded.cel.Functions.INT;

import dev.cel.common.types.SimpleType;
import java.math.BigDecimal;
import java.util.Optional;
import net.statemesh.kube.embedded.cel.Functions.Operand;
import net.statemesh.kube.embedded.rules.Quantity;

/** Kubernetes' quantity library. */
final class QuantityFunctions {
    private static final Operand<Amount> QUANTITY = Operand.opaque("kubernetes.Quantity", Amount.class);

    /** Wraps the number so that CEL does not take it for one of its own. Equal amounts are equal records. */
    private record Amount(BigDecimal value) {
        Amount {
            value = value.stripTrailingZeros();
        }

        boolean isInteger() {
            return value.scale() <= 0 && value.toBigInteger().bitLength() < Long.SIZE;
        }
    }

    private QuantityFunctions() {}

    static void addTo(Functions functions) {
        functions.parser(
                "quantity",
                "isQuantity",
                QUANTITY,
                text -> Optional.of(text)
                        .filter(Quantity::isValid)
                        .map(Quantity::value)
                        .map(Amount::new));
        functions.member("isInteger", QUANTITY, SimpleType.BOOL, Amount::isInteger);
        functions.member("asInteger", QUANTITY, SimpleType.INT, a -> a.value().longValueExact());
        functions.member(
                "asApproximateFloat",
                QUANTITY,
                SimpleType.DOUBLE,
                a -> a.value().doubleValue());
        functions.member("sign", QUANTITY, SimpleType.INT, a -> (long) a.value().signum());
        functions.global("sign", QUANTITY, SimpleType.INT, a -> (long) a.value().signum());
        functions.member(
                "add",
                QUANTITY,
                QUANTITY,
                QUANTITY.cel(),
                (a, b) -> new Amount(a.value().add(b.value())));
        functions.member(
                "add",
                QUANTITY,
                INT,
                QUANTITY.cel(),
                (a, b) -> new Amount(a.value().add(BigDecimal.valueOf(b))));
        functions.member(
                "sub",
                QUANTITY,
                QUANTITY,
                QUANTITY.cel(),
                (a, b) -> new Amount(a.value().subtract(b.value())));
        functions.member(
                "sub",
                QUANTITY,
                INT,
                QUANTITY.cel(),
                (a, b) -> new Amount(a.value().subtract(BigDecimal.valueOf(b))));
        functions.member("compareTo", QUANTITY, QUANTITY, SimpleType.INT, (a, b) ->
                (long) a.value().compareTo(b.value()));
        functions.member(
                "isGreaterThan",
                QUANTITY,
                QUANTITY,
                SimpleType.BOOL,
                (a, b) -> a.value().compareTo(b.value()) > 0);
        functions.member(
                "isLessThan",
                QUANTITY,
                QUANTITY,
                SimpleType.BOOL,
                (a, b) -> a.value().compareTo(b.value()) < 0);
    }
}
