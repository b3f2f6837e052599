// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.evm.interpreter.Creations;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.transaction.AccessListEntry;
import net.statemesh.evm.transaction.BlobBaseFee;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.Withdrawal;
import org.jspecify.annotations.Nullable;

/** Renders blocks, transactions, receipts and logs as JSON for all methods and subscriptions. */
final class Rendering {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final long LEGACY_V = 27;
    private static final long CHAIN_V = 35;

    private Rendering() {}

    static ObjectNode header(Header header, Word hash) {
        ObjectNode out = JSON.objectNode();
        out.put("number", Hex.number(header.number()));
        out.put("hash", hash.toString());
        out.put("parentHash", header.parentHash().toString());
        out.put("nonce", Hex.eightBytes(0));
        out.put("sha3Uncles", Header.NO_UNCLES.toString());
        out.put("logsBloom", header.logsBloom().toString());
        out.put("transactionsRoot", header.transactionsRoot().toString());
        out.put("stateRoot", header.stateRoot().toString());
        out.put("receiptsRoot", header.receiptsRoot().toString());
        out.put("miner", header.coinbase().toString());
        out.put("difficulty", Hex.number(header.difficulty()));
        out.put("extraData", header.extraData().toString());
        out.put("gasLimit", Hex.number(header.gasLimit()));
        out.put("gasUsed", Hex.number(header.gasUsed()));
        out.put("timestamp", Hex.number(header.timestampSeconds()));
        out.put("mixHash", header.prevRandao().toString());
        out.put("baseFeePerGas", Hex.number(header.baseFee()));
        out.put("withdrawalsRoot", header.withdrawalsRoot().toString());
        out.put("blobGasUsed", Hex.number(header.blobGasUsed()));
        out.put("excessBlobGas", Hex.number(header.excessBlobGas()));
        out.put("parentBeaconBlockRoot", header.parentBeaconRoot().toString());
        return out;
    }

    static ObjectNode block(
            Header header, List<SignedTransaction> transactions, List<Withdrawal> withdrawals, boolean isWhole) {
        Word hash = header.hash();
        ObjectNode out = header(header, hash);
        // Some libraries still require this field.
        out.put("totalDifficulty", Hex.number(0));
        out.put("size", Hex.number(RawBlock.encode(header, transactions, withdrawals).length));
        ArrayNode list = out.putArray("transactions");
        for (int i = 0; i < transactions.size(); i++) {
            if (isWhole) {
                list.add(transaction(transactions.get(i), header, hash, i));
            } else {
                list.add(transactions.get(i).hash().toString());
            }
        }
        out.putArray("uncles");
        ArrayNode withdrawn = out.putArray("withdrawals");
        for (Withdrawal each : withdrawals) {
            withdrawn
                    .addObject()
                    .put("index", Hex.number(each.index()))
                    .put("validatorIndex", Hex.number(each.validator()))
                    .put("address", each.address().toString())
                    .put("amount", Hex.number(each.amountGwei()));
        }
        return out;
    }

    /** Renders a transaction. A null block means that it is pending. */
    static ObjectNode transaction(SignedTransaction signed, @Nullable Header block, @Nullable Word hash, int index) {
        Transaction t = signed.transaction();
        ObjectNode out = JSON.objectNode();
        out.put("hash", t.hash().toString());
        out.put("type", type(t.type()));
        if (block == null || hash == null) {
            out.putNull("blockHash").putNull("blockNumber").putNull("transactionIndex");
        } else {
            out.put("blockHash", hash.toString());
            out.put("blockNumber", Hex.number(block.number()));
            out.put("blockTimestamp", Hex.number(block.timestampSeconds()));
            out.put("transactionIndex", Hex.number(index));
        }
        out.put("from", signed.sender().toString());
        out.put("to", t.to().map(Address::toString).orElse(null));
        out.put("nonce", Hex.number(t.nonce()));
        out.put("gas", Hex.number(t.gasLimit()));
        out.put("value", Hex.number(t.value()));
        out.put("input", t.data().toString());
        out.put("gasPrice", Hex.number(block == null ? t.maxFeePerGas() : price(t, block)));
        if (t.type().hasDynamicFee()) {
            out.put("maxFeePerGas", Hex.number(t.maxFeePerGas()));
            out.put("maxPriorityFeePerGas", Hex.number(t.maxPriorityFeePerGas()));
        }
        if (t.type() == TransactionType.BLOB) {
            out.put("maxFeePerBlobGas", Hex.number(t.maxFeePerBlobGas()));
            ArrayNode hashes = out.putArray("blobVersionedHashes");
            t.blobHashes().forEach(each -> hashes.add(each.toString()));
        }
        if (t.type() != TransactionType.LEGACY) {
            out.set("accessList", accessList(t.accessList()));
        }
        if (t.type() == TransactionType.SET_CODE) {
            out.set("authorizationList", AuthorizationLists.render(t.authorizations()));
        }
        t.chainId().ifPresent(id -> out.put("chainId", Hex.number(id)));
        out.put("v", v(t));
        if (t.type() != TransactionType.LEGACY) {
            out.put("yParity", Hex.number(t.yParity()));
        }
        out.put("r", Hex.number(t.r()));
        out.put("s", Hex.number(t.s()));
        return out;
    }

    static ArrayNode accessList(List<AccessListEntry> entries) {
        ArrayNode list = JSON.arrayNode();
        for (AccessListEntry entry : entries) {
            ObjectNode each = list.addObject();
            each.put("address", entry.address().toString());
            ArrayNode keys = each.putArray("storageKeys");
            entry.slots().forEach(slot -> keys.add(slot.toString()));
        }
        return list;
    }

    static String type(TransactionType type) {
        return Hex.number(Math.max(0, type.firstByte()));
    }

    private static String v(Transaction t) {
        if (t.type() != TransactionType.LEGACY) {
            return Hex.number(t.yParity());
        }
        return Hex.number(
                t.chainId().isPresent() ? CHAIN_V + 2 * t.chainId().getAsLong() + t.yParity() : LEGACY_V + t.yParity());
    }

    /** Returns the effective gas price, in wei. */
    static Word price(Transaction t, Header block) {
        if (t.maxFeePerGas().isZero()) {
            return Word.ZERO; // A system transaction pays no base fee.
        }
        Word maxTip = t.maxFeePerGas().minus(block.baseFee());
        Word tip = t.maxPriorityFeePerGas();
        return block.baseFee().plus(tip.compareTo(maxTip) < 0 ? tip : maxTip);
    }

    static ObjectNode receipt(SignedTransaction signed, Receipt receipt, Header block, Word hash, int index) {
        Transaction t = signed.transaction();
        ObjectNode out = JSON.objectNode();
        out.put("type", type(t.type()));
        out.put("status", Hex.number(receipt.isSuccess() ? 1 : 0));
        out.put("transactionHash", t.hash().toString());
        out.put("transactionIndex", Hex.number(index));
        out.put("blockHash", hash.toString());
        out.put("blockNumber", Hex.number(block.number()));
        out.put("from", signed.sender().toString());
        out.put("to", t.to().map(Address::toString).orElse(null));
        out.put(
                "contractAddress",
                t.to().isPresent()
                        ? null
                        : Creations.addressOf(signed.sender(), signed.nonce()).toString());
        out.put("cumulativeGasUsed", Hex.number(receipt.cumulativeGasUsed()));
        out.put("gasUsed", Hex.number(receipt.gasUsed()));
        out.put("effectiveGasPrice", Hex.number(price(t, block)));
        if (t.type() == TransactionType.BLOB) {
            out.put("blobGasUsed", Hex.number(t.blobGas()));
            out.put("blobGasPrice", Hex.number(BlobBaseFee.of(block.excessBlobGas())));
        }
        ArrayNode logs = out.putArray("logs");
        for (int i = 0; i < receipt.logs().size(); i++) {
            logs.add(log(receipt, i, signed, block, hash, index));
        }
        out.put("logsBloom", receipt.bloom().toBytes().toString());
        return out;
    }

    static ObjectNode log(Receipt receipt, int logIndex, SignedTransaction signed, Header block, Word hash, int index) {
        Log log = receipt.logs().get(logIndex);
        ObjectNode out = JSON.objectNode();
        out.put("address", log.address().toString());
        ArrayNode topics = out.putArray("topics");
        log.topics().forEach(topic -> topics.add(topic.toString()));
        out.put("data", log.data().toString());
        out.put("blockNumber", Hex.number(block.number()));
        out.put("blockHash", hash.toString());
        out.put("blockTimestamp", Hex.number(block.timestampSeconds()));
        out.put("transactionHash", signed.hash().toString());
        out.put("transactionIndex", Hex.number(index));
        out.put("logIndex", Hex.number(receipt.firstLogIndex() + (long) logIndex));
        out.put("removed", false);
        return out;
    }
}
