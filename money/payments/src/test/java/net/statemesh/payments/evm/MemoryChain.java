// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.CallResult;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.interpreter.Machine;
import net.statemesh.evm.interpreter.Message;
import net.statemesh.evm.interpreter.TransactionContext;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.state.Account;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.state.Log;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Transaction;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** A chain that runs real bytecode in memory. Each transaction is a block, gas is free, and tests control time and finality. */
public final class MemoryChain implements Rpc {
    private static final long GAS = 30_000_000;
    private static final Bytes PROXY = Bytes.ofHex(
            "7f" + "ff".repeat(31) + "e03601600081602082378035828234f58015156039578182fd5b8082525050506014600cf3");
    private static final SignatureRecovery RECOVERY = SignatureRecovery.fastest();
    private static final Precompiles PRECOMPILES = EthereumPrecompiles.cancun();

    private record Block(
            Word hash, long time, MemoryState state, Word transaction, List<Log> logs, boolean succeeded) {}

    private final long id;
    private final CodeCache codes;
    private final List<Block> blocks = new ArrayList<>();
    private int finalized = Integer.MAX_VALUE;

    public MemoryChain(long id, long timeSeconds) {
        this.id = id;
        codes = new CodeCache(1 << 22);
        MemoryState state = new MemoryState(new HashMap<>(), new HashMap<>(), new HashMap<>());
        state.putCode(Keccak256.hash(PROXY.shared()), PROXY);
        state.putAccount(Transactor.DEPLOYER, new Account(1, Word.ZERO, Keccak256.hash(PROXY.shared())));
        blocks.add(new Block(Word.of(id), timeSeconds, state, Word.ZERO, List.of(), true));
    }

    /** A fork of another chain at its head. */
    public MemoryChain(MemoryChain original) {
        id = original.id;
        codes = original.codes;
        blocks.addAll(original.blocks);
    }

    public synchronized long timeSeconds() {
        return blocks.getLast().time();
    }

    /** Adds an empty block. */
    public synchronized void advance(long seconds) {
        append(seconds, blocks.getLast().state(), Word.ZERO, List.of(), true);
    }

    /** Finalizes the head, and no later block until the next call. Before the first call, every block is final. */
    public synchronized void finalizeHead() {
        finalized = blocks.size() - 1;
    }

    /** Drops the blocks that are not final. */
    public synchronized void reorganize() {
        long time = timeSeconds();
        blocks.subList(index("finalized") + 1, blocks.size()).clear();
        advance(time - timeSeconds());
    }

    /** Serves JSON-RPC on a free loopback port. */
    public HttpServer serve() throws IOException {
        return serve(() -> {});
    }

    public HttpServer serve(Runnable afterRequest) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", http -> {
            try (http) {
                JsonNode request = Json.parse(
                        "The request",
                        new String(http.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                        JsonNode.class);
                byte[] body = exchange(
                                request.path("method").asText(),
                                request.path("params").valueStream().toArray())
                        .toString()
                        .getBytes(StandardCharsets.UTF_8);
                afterRequest.run();
                http.getResponseHeaders().set("Connection", "close");
                http.sendResponseHeaders(200, body.length);
                http.getResponseBody().write(body);
            }
        });
        server.start();
        return server;
    }

    @Override
    public synchronized JsonNode exchange(String method, Object... params) {
        JsonNode all = Json.tree(params);
        JsonNode first = all.path(0);
        return switch (method) {
            case "eth_chainId" -> result(Hex.quantity(id));
            case "eth_gasPrice", "eth_maxPriorityFeePerGas" -> result("0x0");
            case "eth_getBalance" -> result("0x" + "f".repeat(20));
            case "eth_getTransactionCount" ->
                result(Hex.quantity(account(Address.ofHex(first.asText())).nonce()));
            case "eth_getCode" ->
                result(blocks.getLast()
                        .state()
                        .code(account(Address.ofHex(first.asText())).codeHash()));
            case "eth_getBlockByNumber" -> header(index(first.asText()));
            case "eth_call" -> call(first, index(all.path(1).asText()), CallResult::output);
            case "eth_estimateGas" -> call(first, blocks.size() - 1, ran -> Hex.quantity(GAS - ran.gasLeft()));
            case "eth_sendRawTransaction" -> send(Bytes.ofHex(first.asText()));
            case "eth_getTransactionReceipt" -> receipt(Word.ofHex(first.asText()));
            case "eth_getLogs" ->
                result(IntStream.rangeClosed(
                                index(first.path("fromBlock").asText()),
                                index(first.path("toBlock").asText()))
                        .boxed()
                        .flatMap(this::logs)
                        .filter(log -> matches(first, log))
                        .toList());
            default -> error("unknown method " + method, Bytes.EMPTY);
        };
    }

    public static JsonNode error(String message, Bytes data) {
        return Json.tree(Map.of("error", Map.of("message", message, "data", data)));
    }

    private static JsonNode result(Object value) {
        return Json.tree(Map.of("result", value));
    }

    private int index(String tag) {
        return tag.startsWith("0x")
                ? Integer.decode(tag)
                : Math.min(blocks.size() - 1, tag.equals("finalized") ? finalized : Integer.MAX_VALUE);
    }

    private Account account(Address address) {
        return blocks.getLast().state().accounts().getOrDefault(address, new Account(0, Word.ZERO, Keccak256.EMPTY));
    }

    private JsonNode header(int number) {
        return number >= blocks.size()
                ? Json.object().putNull("result")
                : result(Map.of(
                        "number",
                        Hex.quantity(number),
                        "hash",
                        blocks.get(number).hash(),
                        "timestamp",
                        Hex.quantity(blocks.get(number).time())));
    }

    private JsonNode call(JsonNode call, int number, Function<CallResult, Object> output) {
        if (number >= blocks.size()) {
            return error("header not found", Bytes.EMPTY);
        }
        CallResult ran = run(
                new Journal(blocks.get(number).state()),
                number,
                Address.ofHex(call.path("from").asText()),
                Optional.ofNullable(call.path("to").textValue()).map(Address::ofHex),
                Bytes.ofHex(call.path("data").asText()));
        return ran.isSuccess() ? result(output.apply(ran)) : error("execution reverted", ran.output());
    }

    private JsonNode send(Bytes signed) {
        Transaction sent;
        try {
            sent = TransactionReader.read(signed);
        } catch (InvalidTransactionException e) {
            return error(e.toString(), Bytes.EMPTY);
        }
        Address sender = RECOVERY.recover(sent.signingHash(), sent.yParity(), sent.r(), sent.s())
                .orElseThrow();
        if (sent.nonce() != account(sender).nonce()) {
            return error("nonce too low", Bytes.EMPTY);
        }
        MemoryState state = blocks.getLast().state().copy();
        state.putAccount(sender, new Account(sent.nonce() + 1, Word.ZERO, Keccak256.EMPTY));
        Journal journal = new Journal(state);
        CallResult ran = run(journal, blocks.size() - 1, sender, sent.to(), sent.data());
        journal.endTransaction();
        journal.commit();
        append(0, state, sent.hash(), ran.logs(), ran.isSuccess());
        return result(sent.hash());
    }

    private CallResult run(Journal journal, int parent, Address sender, Optional<Address> to, Bytes input) {
        BlockContext block = new BlockContext(
                parent + 1L, blocks.get(parent).time(), Address.ZERO, GAS, Word.ZERO, Word.ONE, Word.ONE, id, Word::of);
        return new Machine(journal, block, PRECOMPILES, codes, null)
                .run(
                        new Message(
                                sender,
                                to,
                                Word.ZERO,
                                input,
                                GAS,
                                account(sender).nonce()),
                        new TransactionContext(sender, Word.ZERO, List.of()));
    }

    private void append(long seconds, MemoryState state, Word transaction, List<Log> logs, boolean succeeded) {
        long time = timeSeconds() + seconds;
        blocks.add(new Block(
                TypedData.hash(blocks.getLast().hash(), transaction, Word.of(time)),
                time,
                state,
                transaction,
                logs,
                succeeded));
    }

    private JsonNode receipt(Word hash) {
        for (int number = blocks.size() - 1; number > 0; number--) {
            if (blocks.get(number).transaction().equals(hash)) {
                return result(Map.of(
                        "transactionHash",
                        hash,
                        "blockNumber",
                        Hex.quantity(number),
                        "status",
                        blocks.get(number).succeeded() ? "0x1" : "0x0",
                        "logs",
                        logs(number).toList()));
            }
        }
        return Json.object().putNull("result");
    }

    private Stream<JsonNode> logs(int number) {
        Block block = blocks.get(number);
        return IntStream.range(0, block.logs().size())
                .mapToObj(i -> ((ObjectNode) Json.tree(block.logs().get(i)))
                        .put("logIndex", Hex.quantity(i))
                        .put("blockNumber", Hex.quantity(number))
                        .put("transactionHash", block.transaction().toString()));
    }

    private static boolean matches(JsonNode filter, JsonNode log) {
        return filter.path("address").equals(log.path("address"))
                && IntStream.range(0, filter.path("topics").size())
                        .filter(i -> !filter.path("topics").path(i).isNull())
                        .allMatch(i -> filter.path("topics")
                                .path(i)
                                .valueStream()
                                .anyMatch(log.path("topics").path(i)::equals));
    }
}
