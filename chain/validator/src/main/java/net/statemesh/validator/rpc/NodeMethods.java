// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.machine.Json;
import net.statemesh.validator.pool.PoolLimits;
import net.statemesh.validator.pool.RefusedTransactionException;
import net.statemesh.validator.pool.TransactionPool;

/** The RPC methods for node information, the pool and sending transactions. */
final class NodeMethods {

    /** The limit on transactions in {@code txpool_content}. */
    private static final int MAX_CONTENT = 10_000;

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Backend backend;
    private final String chainId;
    private final String version;

    NodeMethods(Backend backend, long chainId, String version) {
        this.backend = backend;
        this.chainId = Long.toString(chainId);
        this.version = version;
    }

    void addTo(Map<String, Method> methods) {
        methods.put("web3_clientVersion", (chain, arguments) -> JSON.textNode(version));
        methods.put(
                "web3_sha3",
                (chain, arguments) -> JSON.textNode(
                        Keccak256.hash(arguments.bytes(0).shared()).toString()));
        methods.put("net_version", (chain, arguments) -> JSON.textNode(chainId));
        methods.put("net_listening", (chain, arguments) -> JSON.booleanNode(true));
        methods.put("net_peerCount", (chain, arguments) -> JSON.textNode(Hex.number(backend.peerCount())));
        methods.put("eth_chainId", (chain, arguments) -> JSON.textNode(Hex.number(Long.parseLong(chainId))));
        methods.put("eth_syncing", this::syncing);
        methods.put("eth_accounts", (chain, arguments) -> JSON.arrayNode());
        methods.put(
                "eth_coinbase",
                (chain, arguments) -> JSON.textNode(chain.head().coinbase().toString()));
        methods.put("eth_capabilities", NodeMethods::capabilities);
        methods.put("eth_sendRawTransaction", this::send);
        methods.put("txpool_status", (chain, arguments) -> {
            TransactionPool.Content content = backend.pool().content();
            return JSON.objectNode()
                    .put("pending", Hex.number(content.pending().size()))
                    .put("queued", Hex.number(content.queued().size()));
        });
        methods.put("txpool_content", (chain, arguments) -> {
            TransactionPool.Content content = backend.pool().content();
            if (content.pending().size() + content.queued().size() > MAX_CONTENT) {
                throw new RpcException(
                        RpcException.TOO_MUCH,
                        "more than " + MAX_CONTENT
                                + " transactions are pending; query one account with txpool_contentFrom");
            }
            ObjectNode out = JSON.objectNode();
            out.set("pending", bySender(content.pending()));
            return out.set("queued", bySender(content.queued()));
        });
        methods.put("txpool_contentFrom", (chain, arguments) -> {
            Address sender = arguments.address(0);
            TransactionPool.Content content = backend.pool().content();
            ObjectNode out = JSON.objectNode();
            out.set("pending", of(sender, content.pending()));
            return out.set("queued", of(sender, content.queued()));
        });
        methods.put("statemesh_status", (chain, arguments) -> Json.tree(backend.status()));
        methods.put("statemesh_getCertificate", (chain, arguments) -> {
            Header block = chain.header(arguments, 0);
            return block == null ? JSON.nullNode() : Json.tree(backend.certificate(block.number()));
        });
    }

    private JsonNode syncing(ChainView chain, Arguments arguments) {
        if (!backend.isBehind()) {
            return JSON.booleanNode(false);
        }
        return JSON.objectNode()
                .put("startingBlock", Hex.number(0))
                .put("currentBlock", Hex.number(chain.head().number()))
                .put("highestBlock", Hex.number(Math.max(chain.head().number(), backend.highestBlock())));
    }

    private static JsonNode capabilities(ChainView chain, Arguments arguments) {
        ObjectNode out = JSON.objectNode();
        out.putObject("head")
                .put("number", Hex.number(chain.head().number()))
                .put("hash", chain.head().hash().toString());
        String oldestState = Hex.number(Ledger.oldestState(chain.reading()));
        for (String kept : List.of("state", "tx", "logs", "receipts", "blocks", "stateproofs")) {
            out.putObject(kept)
                    .put("disabled", false)
                    .put("oldestBlock", kept.startsWith("state") ? oldestState : Hex.number(chain.oldestBlock()));
        }
        return out;
    }

    static JsonNode listOf(JsonNode item) {
        return JSON.arrayNode().add(item);
    }

    private JsonNode send(ChainView chain, Arguments arguments) throws RpcException {
        Bytes encoded = arguments.bytes(0);
        if (encoded.size() > PoolLimits.MAX_TRANSACTION_BYTES) {
            throw new RpcException(
                    RpcException.REFUSED,
                    "oversized data: transaction size " + encoded.size() + ", limit "
                            + PoolLimits.MAX_TRANSACTION_BYTES);
        }
        try {
            Transaction transaction = TransactionReader.read(encoded);
            if (transaction.chainId().isEmpty() && !isKeylessDeployment(transaction)) {
                throw new RpcException(
                        RpcException.REFUSED, "only replay-protected (EIP-155) transactions allowed over RPC");
            }
            if (Long.compareUnsigned(transaction.gasLimit(), backend.blockGasLimit()) > 0) {
                throw new RpcException(
                        RpcException.REFUSED,
                        "exceeds block gas limit: the transaction may use " + transaction.gasLimitNumber()
                                + ", a block has " + backend.blockGasLimit());
            }
            if (transaction.maxFeePerGas().compareTo(backend.leastBaseFee()) < 0) {
                throw new RpcException(
                        RpcException.REFUSED,
                        "max fee per gas less than block base fee: maxFeePerGas: "
                                + transaction.maxFeePerGas().toBigInteger() + ", never less than: "
                                + backend.leastBaseFee().toBigInteger());
            }
            backend.submit(transaction, encoded);
            return JSON.textNode(transaction.hash().toString());
        } catch (InvalidTransactionException e) {
            throw Refusals.of(e);
        } catch (RefusedTransactionException e) {
            throw new RpcException(RpcException.REFUSED, "" + e.getMessage());
        }
    }

    /**
     * Whether it looks like the deployment of Multicall3 or a similar contract. These have the same address on every
     * chain because anyone can replay their deployment, which has no chain ID.
     */
    private static boolean isKeylessDeployment(Transaction transaction) {
        return transaction.to().isEmpty()
                && transaction.nonce() == 0
                && transaction.value().isZero();
    }

    private static ObjectNode bySender(List<SignedTransaction> transactions) {
        ObjectNode out = JSON.objectNode();
        for (SignedTransaction each : sorted(transactions)) {
            ObjectNode own = out.withObject("/" + each.sender());
            own.set(Long.toUnsignedString(each.nonce()), Rendering.transaction(each, null, null, 0));
        }
        return out;
    }

    private static ObjectNode of(Address sender, List<SignedTransaction> transactions) {
        ObjectNode out = JSON.objectNode();
        sorted(transactions.stream()
                        .filter(each -> each.sender().equals(sender))
                        .toList())
                .forEach(each ->
                        out.set(Long.toUnsignedString(each.nonce()), Rendering.transaction(each, null, null, 0)));
        return out;
    }

    private static List<SignedTransaction> sorted(List<SignedTransaction> transactions) {
        List<SignedTransaction> sorted = new ArrayList<>(transactions);
        sorted.sort(Comparator.comparing(SignedTransaction::sender).thenComparingLong(SignedTransaction::nonce));
        return sorted;
    }
}
