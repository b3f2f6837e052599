// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Bloom;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;

/**
 * A log filter, and the search for its matches.
 *
 * @param addresses the accepted addresses; empty for all
 * @param topics the accepted values for each position; an empty set is a wildcard
 */
record LogQuery(Set<Address> addresses, List<Set<Word>> topics) {
    static final int MAX_LOGS = 10_000;

    /** The most blocks scanned for one response. Blocks without a log of the addresses do not count. */
    static final long MAX_BLOCKS = 100_000;

    /**
     * The limit on the log data in one response. The first block with matches may exceed it, and {@link #MAX_LOGS} too.
     */
    private static final long MAX_DATA_BYTES = 32 << 20;

    /** How many candidate block numbers are loaded at a time. */
    private static final long STEP = 100_000;

    private static final int MAX_ALTERNATIVES = 1_000;
    private static final int MAX_TOPICS = 4;
    private static final List<String> FIELDS = List.of("address", "topics", "fromBlock", "toBlock", "blockHash");

    static LogQuery of(JsonNode filter, int index) throws RpcException {
        try {
            KnownFields.require(filter, FIELDS);
            Set<Address> addresses = alternatives(filter.path("address"), Hex::toAddress);
            List<Set<Word>> topics = new ArrayList<>();
            for (JsonNode position : filter.path("topics")) {
                topics.add(alternatives(position, Hex::toHash));
            }
            if (topics.size() > MAX_TOPICS) {
                throw new IllegalArgumentException("exceed max topics: a log has " + MAX_TOPICS + " at most");
            }
            return new LogQuery(addresses, topics);
        } catch (IllegalArgumentException e) {
            throw RpcException.argument(index, "" + e.getMessage());
        }
    }

    private static <T> Set<T> alternatives(JsonNode node, Function<String, T> parser) {
        Set<T> all = new HashSet<>();
        if (node.isTextual()) {
            all.add(parser.apply(node.textValue()));
        }
        for (JsonNode each : node) {
            if (each.isNull()) {
                return Set.of(); // Null is a wildcard.
            }
            all.add(parser.apply(each.asText()));
        }
        if (all.size() > MAX_ALTERNATIVES) {
            throw new IllegalArgumentException(
                    "exceed max addresses or topics: " + all.size() + " of " + MAX_ALTERNATIVES);
        }
        return Collections.unmodifiableSet(all);
    }

    boolean matches(Log log) {
        if ((!addresses.isEmpty() && !addresses.contains(log.address()))
                || topics.size() > log.topics().size()) {
            return false;
        }
        for (int i = 0; i < topics.size(); i++) {
            if (!topics.get(i).isEmpty() && !topics.get(i).contains(log.topics().get(i))) {
                return false;
            }
        }
        return true;
    }

    int terms() {
        return addresses.size() + topics.stream().mapToInt(Set::size).sum();
    }

    private boolean mayMatch(Bytes bloom) {
        return (addresses.isEmpty() || addresses.stream().anyMatch(each -> Bloom.mayContain(bloom, each)))
                && topics.stream()
                        .allMatch(position -> position.isEmpty()
                                || position.stream().anyMatch(topic -> Bloom.mayContainTopic(bloom, topic)));
    }

    /** Returns all matching logs in the range. If they exceed a limit, the error suggests a smaller range. */
    ArrayNode search(ChainView chain, long first, long last) throws RpcException {
        if (addresses.isEmpty() && last - first >= MAX_BLOCKS) {
            throw tooWide(first, first + MAX_BLOCKS - 1);
        }
        Found found = find(chain, first, last);
        if (found.last < last) {
            throw found.logs.isEmpty()
                    ? tooWide(first, found.last)
                    : new RpcException(
                            RpcException.TOO_MUCH,
                            "query returned more than " + MAX_LOGS + " results, or " + MAX_DATA_BYTES
                                    + " bytes. Try with this block range " + range(first, found.last));
        }
        return found.logs;
    }

    private static RpcException tooWide(long first, long last) {
        return new RpcException(
                RpcException.INVALID_ARGUMENT,
                "block range too wide: at most " + MAX_BLOCKS + " blocks are scanned. Try with this block range "
                        + range(first, last));
    }

    private static String range(long first, long last) {
        return "[" + Hex.number(first) + ", " + Hex.number(last) + "].";
    }

    /**
     * The logs that fit into one response.
     *
     * @param last the block up to which they are complete
     */
    record Found(ArrayNode logs, long last) {}

    /** Returns matching logs from the first block on, until a limit is reached. It never splits a block's logs. */
    Found find(ChainView chain, long first, long last) throws RpcException {
        chain.requireKept(first, last);
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        long[] dataBytes = new long[1];
        long seen = 0;
        for (long step = first; step <= last; step += STEP) {
            for (long number : candidates(chain, step, Math.min(last, step + STEP - 1))) {
                if (seen++ >= MAX_BLOCKS || Thread.currentThread().isInterrupted()) {
                    return new Found(all, number - 1);
                }
                Header header = chain.byNumber(number);
                if (header == null || !mayMatch(header.logsBloom())) {
                    continue;
                }
                List<ObjectNode> logs = new ArrayList<>();
                visit(
                        header,
                        BlockStore.transactions(chain.reading(), number),
                        BlockStore.receipts(chain.reading(), number),
                        log -> {
                            logs.add(log);
                            dataBytes[0] += log.get("data").textValue().length() / 2;
                        });
                if (!all.isEmpty() && (all.size() + logs.size() > MAX_LOGS || dataBytes[0] > MAX_DATA_BYTES)) {
                    return new Found(all, number - 1);
                }
                all.addAll(logs);
            }
        }
        return new Found(all, last);
    }

    private Collection<Long> candidates(ChainView chain, long first, long last) {
        if (addresses.isEmpty()) {
            return LongStream.rangeClosed(first, last).boxed().toList();
        }
        Set<Long> candidates = new TreeSet<>();
        for (Address address : addresses) {
            candidates.addAll(BlockStore.blocksWithLogsOf(chain.reading(), address, first, last));
        }
        return Collections.unmodifiableSet(candidates);
    }

    void visit(
            Header header, List<SignedTransaction> transactions, List<Receipt> receipts, Consumer<ObjectNode> onMatch) {
        Word hash = header.hash();
        for (int i = 0; i < receipts.size(); i++) {
            Receipt receipt = receipts.get(i);
            for (int position = 0; position < receipt.logs().size(); position++) {
                if (matches(receipt.logs().get(position))) {
                    onMatch.accept(Rendering.log(receipt, position, transactions.get(i), header, hash, i));
                }
            }
        }
    }
}
