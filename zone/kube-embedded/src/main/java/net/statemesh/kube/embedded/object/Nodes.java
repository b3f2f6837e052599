// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.object;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NumericNode;
import com.fasterxml.jackson.databind.node.ValueNode;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Normalizes number nodes. Jackson nodes of different types are never equal, so an object decoded from protobuf would
 * otherwise differ from its JSON form.
 */
final class Nodes extends JsonNodeFactory {
    static final Nodes INSTANCE = new Nodes();

    private static final long serialVersionUID = 1;

    private static final int LONG_BITS = 63;

    private Nodes() {}

    @Override
    public NumericNode numberNode(long value) {
        return value == (int) value ? numberNode((int) value) : super.numberNode(value);
    }

    @Override
    public ValueNode numberNode(BigInteger value) {
        return value != null && value.bitLength() <= LONG_BITS
                ? numberNode(value.longValue())
                : super.numberNode(value);
    }

    @Override
    public NumericNode numberNode(float value) {
        return numberNode((double) value);
    }

    @Override
    public NumericNode numberNode(double value) {
        return Double.isFinite(value) ? (NumericNode) numberNode(BigDecimal.valueOf(value)) : super.numberNode(value);
    }
}
