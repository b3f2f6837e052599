// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import org.jspecify.annotations.Nullable;

/** The RPC methods that read blocks, transactions, receipts and logs. */
final class BlockMethods {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Backend backend;

    BlockMethods(Backend backend) {
        this.backend = backend;
    }

    void addTo(Map<String, Method> methods) {
        methods.put(
                "eth_blockNumber",
                (chain, arguments) -> JSON.textNode(Hex.number(chain.head().number())));
        methods.put("eth_getBlockByNumber", this::block);
        methods.put("eth_getBlockByHash", this::block);
        methods.put("eth_getHeaderByNumber", BlockMethods::header);
        methods.put("eth_getHeaderByHash", BlockMethods::header);
        methods.put("eth_getBlockTransactionCountByNumber", BlockMethods::transactionCount);
        methods.put("eth_getBlockTransactionCountByHash", BlockMethods::transactionCount);
        methods.put("eth_getUncleCountByBlockNumber", BlockMethods::uncleCount);
        methods.put("eth_getUncleCountByBlockHash", BlockMethods::uncleCount);
        methods.put("eth_getUncleByBlockNumberAndIndex", (chain, arguments) -> JSON.nullNode());
        methods.put("eth_getUncleByBlockHashAndIndex", (chain, arguments) -> JSON.nullNode());
        methods.put("eth_getBlockReceipts", BlockMethods::receipts);
        methods.put("eth_getTransactionByHash", this::transaction);
        methods.put("eth_getTransactionByBlockNumberAndIndex", BlockMethods::transactionAt);
        methods.put("eth_getTransactionByBlockHashAndIndex", BlockMethods::transactionAt);
        methods.put("eth_getTransactionReceipt", BlockMethods::receipt);
        methods.put("eth_getLogs", BlockMethods::logs);
    }

    private JsonNode block(ChainView chain, Arguments arguments) throws RpcException {
        arguments.node(0);
        Header header = chain.header(arguments, 0);
        return header == null
                ? JSON.nullNode()
                : Rendering.block(
                        header,
                        BlockStore.transactions(chain.reading(), header.number()),
                        BlockStore.withdrawals(chain.reading(), header.number()),
                        arguments.flag(1));
    }

    private static JsonNode header(ChainView chain, Arguments arguments) throws RpcException {
        Header header = chain.header(arguments, 0);
        return header == null ? JSON.nullNode() : Rendering.header(header, header.hash());
    }

    private static JsonNode transactionCount(ChainView chain, Arguments arguments) throws RpcException {
        Header header = chain.header(arguments, 0);
        return header == null
                ? JSON.nullNode()
                : JSON.textNode(Hex.number(BlockStore.transactionCount(chain.reading(), header.number())));
    }

    private static JsonNode uncleCount(ChainView chain, Arguments arguments) throws RpcException {
        return chain.header(arguments, 0) == null ? JSON.nullNode() : JSON.textNode(Hex.number(0));
    }

    private static JsonNode receipts(ChainView chain, Arguments arguments) throws RpcException {
        Header header = chain.header(arguments, 0);
        if (header == null) {
            return JSON.nullNode();
        }
        List<SignedTransaction> transactions = BlockStore.transactions(chain.reading(), header.number());
        List<Receipt> receipts = BlockStore.receipts(chain.reading(), header.number());
        Word hash = header.hash();
        ArrayNode list = JSON.arrayNode();
        for (int i = 0; i < receipts.size(); i++) {
            list.add(Rendering.receipt(transactions.get(i), receipts.get(i), header, hash, i));
        }
        return list;
    }

    private JsonNode transaction(ChainView chain, Arguments arguments) throws RpcException {
        Word hash = arguments.hash(0);
        BlockStore.Position position = BlockStore.find(chain.reading(), hash);
        if (position != null) {
            return transactionAt(chain, chain.byNumber(position.block()), position.index());
        }
        return backend.pool()
                .find(hash)
                .<JsonNode>map(waiting -> Rendering.transaction(waiting, null, null, 0))
                .orElseGet(JSON::nullNode);
    }

    private static JsonNode transactionAt(ChainView chain, Arguments arguments) throws RpcException {
        return transactionAt(chain, chain.header(arguments, 0), arguments.number(1));
    }

    private static JsonNode transactionAt(ChainView chain, @Nullable Header header, long index) {
        if (header == null || index >= BlockStore.transactionCount(chain.reading(), header.number())) {
            return JSON.nullNode();
        }
        int place = (int) index;
        SignedTransaction transaction =
                BlockStore.transaction(chain.reading(), new BlockStore.Position(header.number(), place));
        return Rendering.transaction(transaction, header, header.hash(), place);
    }

    private static JsonNode receipt(ChainView chain, Arguments arguments) throws RpcException {
        BlockStore.Position position = BlockStore.find(chain.reading(), arguments.hash(0));
        Header header = position == null ? null : chain.byNumber(position.block());
        if (position == null || header == null) {
            return JSON.nullNode();
        }
        return Rendering.receipt(
                BlockStore.transaction(chain.reading(), position),
                BlockStore.receipt(chain.reading(), position),
                header,
                header.hash(),
                position.index());
    }

    private static JsonNode logs(ChainView chain, Arguments arguments) throws RpcException {
        JsonNode filter = arguments.object(0);
        LogQuery query = LogQuery.of(filter, 0);
        if (filter.hasNonNull("blockHash")) {
            long number = blockOf(chain, filter);
            return query.search(chain, number, number);
        }
        Arguments range =
                new Arguments(JSON.arrayNode().add(filter.get("fromBlock")).add(filter.get("toBlock")));
        long first = number(chain, range, 0);
        long last = number(chain, range, 1);
        if (first > last) {
            throw new RpcException(
                    RpcException.INVALID_ARGUMENT,
                    "invalid block range params: fromBlock is " + first + ", toBlock is " + last);
        }
        if (last > chain.head().number()) {
            // A partial result would look complete to a client that is balanced across nodes (execution-apis#875).
            throw new RpcException(
                    RpcException.INVALID_ARGUMENT,
                    "block range extends beyond current head block: toBlock is " + last + ", the head is "
                            + chain.head().number());
        }
        return query.search(chain, first, last);
    }

    /** Returns the number of the block that the filter's blockHash names. */
    static long blockOf(ChainView chain, JsonNode filter) throws RpcException {
        if (filter.hasNonNull("fromBlock") || filter.hasNonNull("toBlock")) {
            throw new RpcException(
                    RpcException.INVALID_ARGUMENT,
                    "invalid argument 0: cannot specify both BlockHash and FromBlock/ToBlock, choose one or the other");
        }
        Header header = chain.header(new Arguments(JSON.arrayNode().add(filter.get("blockHash"))), 0);
        if (header == null) {
            throw new RpcException(RpcException.REFUSED, "unknown block");
        }
        return header.number();
    }

    private static long number(ChainView chain, Arguments range, int index) throws RpcException {
        Header header = chain.header(range, index);
        return header != null ? header.number() : range.number(index); // The block may be in the future.
    }
}
