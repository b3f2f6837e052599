// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.OptionalLong;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Upgrades;
import net.statemesh.ledger.execution.BlockExecution;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.state.StoredWorld;
import net.statemesh.ledger.store.KeyValueStore;
import net.statemesh.ledger.store.Pinned;
import org.jspecify.annotations.Nullable;

/** One request's consistent view of the chain. The first read pins a snapshot of the store. It is not thread-safe. */
final class ChainView implements AutoCloseable {
    private final KeyValueStore store;
    private @Nullable Pinned pinned;
    private @Nullable Header newest;

    ChainView(KeyValueStore store) {
        this.store = store;
    }

    Pinned reading() {
        if (pinned == null) {
            pinned = store.pin();
        }
        return pinned;
    }

    Header head() {
        if (newest == null) {
            newest = Ledger.headOf(reading());
        }
        return newest;
    }

    /**
     * Returns the header that an argument names, or null if it does not exist. A missing argument means the latest
     * block, and the number of a pruned block is an error.
     */
    @Nullable
    Header header(Arguments arguments, int index) throws RpcException {
        if (!arguments.has(index)) {
            return head();
        }
        JsonNode choice = arguments.node(index);
        try {
            if (choice.isObject()) {
                JsonNode hash = choice.get("blockHash");
                JsonNode number = choice.get("blockNumber");
                if (hash != null && hash.isTextual()) {
                    return byHash(Hex.toHash(hash.textValue()));
                }
                if (number != null && number.isTextual()) {
                    return byTag(number.textValue());
                }
                throw new IllegalArgumentException("blockHash or blockNumber is missing");
            }
            if (choice.isIntegralNumber()) {
                return kept(choice.longValue());
            }
            if (!choice.isTextual()) {
                throw new IllegalArgumentException(
                        "a block is a number in hex, a hash, or latest, safe, finalized, " + "pending or earliest");
            }
            return byTag(choice.textValue());
        } catch (IllegalArgumentException e) {
            throw RpcException.argument(index, "" + e.getMessage());
        }
    }

    /** Like {@link #header}, but a missing block is an error. */
    Header existing(Arguments arguments, int index) throws RpcException {
        Header header = header(arguments, index);
        if (header == null) {
            throw new RpcException(RpcException.REFUSED, "header not found");
        }
        return header;
    }

    private @Nullable Header byTag(String tag) throws RpcException {
        return switch (tag) {
            // Every block is final.
            case "latest", "safe", "finalized", "pending" -> head();
            case "earliest" -> byNumber(oldestBlock());
            default -> tag.length() == 2 + 2 * Word.BYTES ? byHash(Hex.toHash(tag)) : kept(Hex.toLong(tag));
        };
    }

    private @Nullable Header kept(long number) throws RpcException {
        requireKept(number, number);
        return byNumber(number);
    }

    long oldestBlock() {
        return Ledger.oldestBlock(reading());
    }

    /** Refuses a range with pruned blocks, because a partial result would look complete. */
    void requireKept(long first, long last) throws RpcException {
        long needed = Math.max(1, first);
        long oldest = oldestBlock();
        if (needed <= last && needed < oldest) {
            throw new RpcException(
                    RpcException.PRUNED,
                    "pruned history unavailable: block " + needed + " has been pruned; this node has the blocks from "
                            + oldest + " on, and the tag 'earliest' names that block");
        }
    }

    /** Returns the context of a stored block, under the rules that executed it. */
    BlockContext context(Engine engine, Header block) {
        return BlockExecution.context(engine, block, this::hash).with(Upgrades.forkAt(reading(), block.number()));
    }

    @Nullable
    Header byNumber(long number) {
        return number == head().number()
                ? head()
                : number > head().number() ? null : BlockStore.header(reading(), number);
    }

    @Nullable
    Header byHash(Word hash) {
        OptionalLong number = BlockStore.numberOf(reading(), hash);
        return number.isPresent() ? byNumber(number.getAsLong()) : null;
    }

    /** Returns the state after a block, or throws if it is pruned. */
    StoredWorld state(Header block) throws RpcException {
        if (block.number() == head().number()) {
            return new StoredWorld(reading(), StoredWorld.HEAD);
        }
        long oldest = Ledger.oldestState(reading());
        if (block.number() < oldest) {
            throw new RpcException(
                    RpcException.REFUSED,
                    "the state of block " + block.number()
                            + " has been pruned; the oldest available state is that of block " + oldest);
        }
        return new StoredWorld(reading(), block.number());
    }

    /**
     * Returns the hash for BLOCKHASH. It is zero for a missing block, which an override of the block number can name.
     */
    Word hash(long number) {
        Header header = byNumber(number);
        return header == null ? Word.ZERO : header.hash();
    }

    @Override
    public void close() {
        if (pinned != null) {
            pinned.close();
        }
    }
}
