// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.transaction.BlobBaseFee;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;

/** The RPC methods for gas prices and fee history. */
final class FeeMethods {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int MAX_HISTORY = 1_024;
    private static final int MAX_PERCENTILES = 100;

    private final Backend backend;

    FeeMethods(Backend backend) {
        this.backend = backend;
    }

    void addTo(Map<String, Method> methods) {
        // Always suggests a tip of zero, which suffices while blocks include all pending transactions.
        methods.put("eth_maxPriorityFeePerGas", (chain, arguments) -> JSON.textNode(Hex.number(0)));
        methods.put(
                "eth_gasPrice", (chain, arguments) -> JSON.textNode(Hex.number(suggestedPrice(backend.nextBaseFee()))));
        methods.put("eth_baseFee", (chain, arguments) -> JSON.textNode(Hex.number(backend.nextBaseFee())));
        methods.put(
                "eth_blobBaseFee",
                (chain, arguments) ->
                        JSON.textNode(Hex.number(BlobBaseFee.of(chain.head().excessBlobGas()))));
        methods.put("eth_feeHistory", this::history);
    }

    /** Adds an eighth, which lasts for 15 seconds of twice the target load. A legacy transaction pays all of it, so the margin is small. */
    static Word suggestedPrice(Word baseFee) {
        return baseFee.plus(Word.of(baseFee.toBigInteger().shiftRight(3)));
    }

    private JsonNode history(ChainView chain, Arguments arguments) throws RpcException {
        long wanted = Math.min(arguments.number(0), MAX_HISTORY);
        Header newest = chain.existing(arguments, 1);
        List<Double> percentiles = percentiles(arguments);
        long count = Math.min(wanted, newest.number() + 1 - chain.oldestBlock());
        ObjectNode out = JSON.objectNode();
        if (count < 1) {
            return out.put("oldestBlock", Hex.number(0)).set("gasUsedRatio", JSON.arrayNode());
        }
        long oldest = newest.number() - count + 1;
        out.put("oldestBlock", Hex.number(oldest));
        ArrayNode baseFees = out.putArray("baseFeePerGas");
        ArrayNode ratios = out.putArray("gasUsedRatio");
        ArrayNode blobFees = out.putArray("baseFeePerBlobGas");
        ArrayNode blobRatios = out.putArray("blobGasUsedRatio");
        ArrayNode rewards = JSON.arrayNode();
        for (long number = oldest; number <= newest.number(); number++) {
            Header header = chain.byNumber(number);
            if (header == null) {
                throw new IllegalStateException("block " + number + " is missing");
            }
            baseFees.add(Hex.number(header.baseFee()));
            ratios.add((double) header.gasUsed() / header.gasLimit());
            blobFees.add(Hex.number(BlobBaseFee.of(header.excessBlobGas())));
            blobRatios.add((double) header.blobGasUsed() / BlobBaseFee.MAX_GAS_PER_BLOCK);
            if (!percentiles.isEmpty()) {
                rewards.add(rewards(chain, header, percentiles));
            }
        }
        // The last entry is the base fee of the following block.
        Header next = chain.byNumber(newest.number() + 1);
        baseFees.add(Hex.number(next == null ? backend.nextBaseFee() : next.baseFee()));
        blobFees.add(Hex.number(BlobBaseFee.of(BlobBaseFee.excessAfter(newest.excessBlobGas(), newest.blobGasUsed()))));
        if (!percentiles.isEmpty()) {
            out.set("reward", rewards);
        }
        return out;
    }

    private static List<Double> percentiles(Arguments arguments) throws RpcException {
        List<Double> percentiles = new ArrayList<>();
        for (JsonNode each : arguments.optional(2).orElseGet(JSON::arrayNode)) {
            double value = each.asDouble(-1);
            if (value < 0 || value > 100 || (!percentiles.isEmpty() && value < percentiles.getLast())) {
                throw new RpcException(
                        RpcException.INVALID_ARGUMENT,
                        "invalid reward percentile: " + each + "; they go from 0 to 100 and ascend");
            }
            percentiles.add(value);
        }
        if (percentiles.size() > MAX_PERCENTILES) {
            throw new RpcException(
                    RpcException.INVALID_ARGUMENT, "over the query limit " + MAX_PERCENTILES + " of percentiles");
        }
        return percentiles;
    }

    private record Paid(Word tip, long gas) {}

    /** Returns percentiles of a block's tips, weighted by gas used. */
    private static ArrayNode rewards(ChainView chain, Header header, List<Double> percentiles) {
        List<SignedTransaction> transactions = BlockStore.transactions(chain.reading(), header.number());
        List<Receipt> receipts = BlockStore.receipts(chain.reading(), header.number());
        List<Paid> paid = new ArrayList<>();
        for (int i = 0; i < receipts.size(); i++) {
            if (transactions.get(i).isSystem()) {
                continue;
            }
            Word price = Rendering.price(transactions.get(i).transaction(), header);
            paid.add(new Paid(price.minus(header.baseFee()), receipts.get(i).gasUsed()));
        }
        paid.sort(Comparator.comparing(Paid::tip));
        ArrayNode rewards = JSON.arrayNode();
        int at = 0;
        long gas = paid.isEmpty() ? 0 : paid.getFirst().gas();
        for (double percentile : percentiles) {
            while (at < paid.size() - 1 && gas < header.gasUsed() * percentile / 100) {
                gas += paid.get(++at).gas();
            }
            rewards.add(Hex.number(paid.isEmpty() ? Word.ZERO : paid.get(at).tip()));
        }
        return rewards;
    }
}
