// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainState;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Hex;
import net.statemesh.payments.evm.Json;

/** Blocks and transactions, in the form of Ethereum's JSON-RPC. */
record Explorer(ZoneChain zone) {
    private static final int LATEST_BLOCKS = 15;

    JsonNode latest() {
        ChainState chain = zone.state();
        ObjectNode result = Json.object().put("chainId", chain.chainId()).put("epoch", chain.epoch());
        ArrayNode blocks = result.putArray("blocks");
        for (long number = chain.block(); number >= 0 && blocks.size() < LATEST_BLOCKS; number--) {
            if (!(chain.node().call("eth_getBlockByNumber", Hex.quantity(number), false) instanceof ObjectNode block)) {
                break;
            }
            int transactions = block.path("transactions").size();
            blocks.add(block.retain("number", "hash", "timestamp", "gasUsed").put("transactionCount", transactions));
        }
        return result;
    }

    JsonNode block(String id) {
        JsonNode found = id.matches("[0-9]{1,18}")
                ? zone.client().call("eth_getBlockByNumber", Hex.quantity(Long.parseLong(id)), true)
                : zone.client()
                        .call("eth_getBlockByHash", Fields.hash("block", id).toString(), true);
        if (!(found instanceof ObjectNode block)) {
            throw missing("block " + id);
        }
        block.path("transactions")
                .forEach(transaction -> ((ObjectNode) transaction).retain("hash", "from", "to", "value"));
        return block;
    }

    JsonNode transaction(Word hash) {
        if (!(zone.client().call("eth_getTransactionByHash", hash.toString()) instanceof ObjectNode transaction)) {
            throw missing("transaction " + hash);
        }
        return transaction.set("receipt", zone.client().call("eth_getTransactionReceipt", hash.toString()));
    }

    private static StateMeshException missing(String what) {
        return PaymentErrors.error(
                PaymentErrors.INVALID,
                "The chain has no " + what + ".",
                "check the number or hash; a node may also have pruned old blocks");
    }
}
