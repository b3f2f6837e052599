// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import net.statemesh.evm.TransactionResult;
import net.statemesh.ledger.block.BlockRoots;
import net.statemesh.ledger.block.BlockStore;
import net.statemesh.ledger.block.Header;
import org.jspecify.annotations.Nullable;

/** The {@code debug_} methods, which return raw blocks and trace transactions by re-executing them. */
final class TraceMethods {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Backend backend;

    TraceMethods(Backend backend) {
        this.backend = backend;
    }

    void addTo(Map<String, Method> methods) {
        methods.put(
                "debug_getRawHeader",
                (chain, arguments) ->
                        JSON.textNode(hex(chain.existing(arguments, 0).encode())));
        methods.put("debug_getRawBlock", (chain, arguments) -> {
            Header header = chain.existing(arguments, 0);
            return JSON.textNode(hex(RawBlock.encode(
                    header,
                    BlockStore.transactions(chain.reading(), header.number()),
                    BlockStore.withdrawals(chain.reading(), header.number()))));
        });
        methods.put("debug_getRawReceipts", this::rawReceipts);
        methods.put("debug_getRawTransaction", (chain, arguments) -> {
            BlockStore.Position position = BlockStore.find(chain.reading(), arguments.hash(0));
            return JSON.textNode(
                    position == null
                            ? "0x"
                            : BlockStore.transaction(chain.reading(), position)
                                    .encoded()
                                    .toString());
        });
        methods.put("debug_getBadBlocks", (chain, arguments) -> JSON.arrayNode());
        methods.put("debug_traceTransaction", bounded(this::traceTransaction));
        methods.put("debug_traceBlockByNumber", bounded(this::traceBlock));
        methods.put("debug_traceBlockByHash", bounded(this::traceBlock));
        methods.put("debug_traceCall", bounded(this::traceCall));
    }

    private static Method bounded(Method method) {
        return (chain, arguments) -> {
            try {
                return method.answer(chain, arguments);
            } catch (BoundedTrace.TooLargeException e) {
                throw new RpcException(RpcException.TOO_MUCH, "" + e.getMessage());
            }
        };
    }

    private static String hex(byte[] bytes) {
        return net.statemesh.evm.type.Bytes.wrap(bytes).toString();
    }

    private JsonNode rawReceipts(ChainView chain, Arguments arguments) throws RpcException {
        Header header = chain.existing(arguments, 0);
        ArrayNode list = JSON.arrayNode();
        BlockRoots.consensusReceipts(
                        BlockStore.transactions(chain.reading(), header.number()),
                        BlockStore.receipts(chain.reading(), header.number()))
                .forEach(receipt -> list.add(hex(receipt)));
        return list;
    }

    private JsonNode traceTransaction(ChainView chain, Arguments arguments) throws RpcException {
        JsonNode config = TraceOptions.of(arguments, 1);
        BlockStore.Position position = BlockStore.find(chain.reading(), arguments.hash(0));
        if (position == null) {
            throw new RpcException(RpcException.REFUSED, "transaction not found");
        }
        Header header = chain.byNumber(position.block());
        if (header == null) {
            throw new IllegalStateException("a transaction is in block " + position.block() + ", which is missing");
        }
        return replay(chain, header, config, position.index()).get(0).get("result");
    }

    private JsonNode traceBlock(ChainView chain, Arguments arguments) throws RpcException {
        Header header = chain.header(arguments, 0);
        if (header == null) {
            throw new RpcException(RpcException.REFUSED, "block not found");
        }
        if (header.number() == 0) {
            throw new RpcException(RpcException.REFUSED, "genesis is not traceable");
        }
        return replay(chain, header, TraceOptions.of(arguments, 1), null);
    }

    private ArrayNode replay(ChainView chain, Header header, JsonNode config, @Nullable Integer only)
            throws RpcException {
        BlockReplay replay = new BlockReplay(backend.engine(), chain, header);
        if (config.path("tracer").asText().equals("prestateTracer")) {
            return Prestates.of(replay, header.coinbase(), config, only);
        }
        Tracing tracing = new Tracing(config);
        ArrayNode traces = JSON.arrayNode();
        replay.run(only, (transaction, execution) -> {
            Tracing.Run run = tracing.new Run();
            TransactionResult result = execution.run(run.tracer());
            ObjectNode trace = traces.addObject();
            trace.put("txHash", transaction.hash().toString());
            trace.set("result", run.result(outcome(result)));
        });
        return traces;
    }

    private static Tracing.Outcome outcome(TransactionResult result) {
        return new Tracing.Outcome(result.gasUsed(), result.isSuccess(), result.output());
    }

    private JsonNode traceCall(ChainView chain, Arguments arguments) throws RpcException {
        JsonNode config = TraceOptions.of(arguments, 2, "stateOverrides", "blockOverrides");
        Header header = chain.existing(arguments, 1);
        CallRequest request = CallRequest.of(arguments, 0, backend.engine().chainId());
        Simulation simulation = new Simulation(backend.engine(), chain, header)
                .with(
                        new Arguments(JSON.arrayNode()
                                .add(config.get("stateOverrides"))
                                .add(config.get("blockOverrides"))),
                        0);
        Tracing.Run run = new Tracing(config).new Run();
        return run.result(outcome(simulation.run(request, simulation.gasFor(request), run.tracer())));
    }
}
