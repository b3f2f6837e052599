// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.interpreter.BlockContext;

/** Applies a request's overrides to the block context of a call. */
final class BlockOverrides {
    private static final List<String> FIELDS = List.of(
            "number",
            "time",
            "gasLimit",
            "feeRecipient",
            "coinbase",
            "prevRandao",
            "random",
            "baseFeePerGas",
            "baseFee",
            "blobBaseFee");

    private BlockOverrides() {}

    static BlockContext apply(JsonNode overrides, int index, BlockContext before) throws RpcException {
        BlockContext context = before;
        try {
            KnownFields.require(overrides, FIELDS);
            for (Map.Entry<String, JsonNode> entry : overrides.properties()) {
                if (!entry.getValue().isNull()) {
                    context = apply(entry.getKey(), entry.getValue().asText(), context);
                }
            }
        } catch (IllegalArgumentException e) {
            throw RpcException.argument(index, "" + e.getMessage());
        }
        return context;
    }

    /** Also accepts geth's older field names. */
    private static BlockContext apply(String name, String value, BlockContext c) {
        return new BlockContext(
                name.equals("number") ? Hex.toLong(value) : c.number(),
                name.equals("time") ? Hex.toLong(value) : c.timestampSeconds(),
                name.equals("feeRecipient") || name.equals("coinbase") ? Hex.toAddress(value) : c.coinbase(),
                name.equals("gasLimit") ? Hex.toLong(value) : c.gasLimit(),
                name.equals("baseFeePerGas") || name.equals("baseFee") ? Hex.toNumber(value) : c.baseFee(),
                name.equals("prevRandao") || name.equals("random") ? Hex.toHash(value) : c.prevRandao(),
                name.equals("blobBaseFee") ? Hex.toNumber(value) : c.blobBaseFee(),
                c.chainId(),
                c.blockHash(),
                c.fork());
    }
}
