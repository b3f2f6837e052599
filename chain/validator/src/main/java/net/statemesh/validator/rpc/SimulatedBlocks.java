// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.TransactionExecutor;
import net.statemesh.evm.TransactionResult;
import net.statemesh.evm.interpreter.BlockContext;
import net.statemesh.evm.interpreter.HaltReason;
import net.statemesh.evm.state.Journal;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.Rejection;
import net.statemesh.evm.transaction.TransactionReader;
import net.statemesh.evm.transaction.TransactionType;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Fork;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.BlockRoots;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.Receipt;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.Upgrades;
import net.statemesh.ledger.execution.BlockHashHistory;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.state.StoredWorld;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code eth_simulateV1}: simulated blocks on top of a stored one, in which each call sees the effects of
 * earlier calls. Their state roots are zero.
 */
final class SimulatedBlocks {
    static final int MAX_BLOCKS = 256;
    /** The gas limit of all blocks together. */
    private static final long MAX_GAS = 100_000_000;

    private static final int VM_ERROR = -32015;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Backend backend;

    SimulatedBlocks(Backend backend) {
        this.backend = backend;
    }

    void addTo(Map<String, Method> methods) {
        methods.put("eth_simulateV1", (chain, arguments) -> {
            KnownFields.requireOf(
                    0,
                    arguments.object(0),
                    "blockStateCalls",
                    "validation",
                    "traceTransfers",
                    "returnFullTransactions");
            JsonNode blocks = arguments.object(0).path("blockStateCalls");
            if (blocks.isEmpty()) {
                throw new RpcException(RpcException.INVALID_ARGUMENT, "empty input");
            }
            if (blocks.size() > MAX_BLOCKS) {
                throw new RpcException(-38026, "too many blocks: at most " + MAX_BLOCKS);
            }
            Header base = chain.existing(arguments, 1);
            return new Run(chain, base, arguments.object(0)).all(blocks);
        });
    }

    private record ExecutedCall(SignedTransaction transaction, Receipt receipt, TransactionResult result) {}

    private final class Run {
        private final Engine engine = backend.engine();
        private final ChainView chain;
        private final JsonNode options;
        private final StoredWorld world;
        private final Fork fork;
        private Header parent;
        private long gasLeft = MAX_GAS;

        Run(ChainView chain, Header base, JsonNode options) throws RpcException {
            this.chain = chain;
            this.options = options;
            world = chain.state(base);
            parent = base;
            fork = Upgrades.forkAt(chain.reading(), base.number());
        }

        private boolean is(String option) {
            return options.path(option).asBoolean();
        }

        ArrayNode all(JsonNode blocks) throws RpcException {
            ArrayNode out = JSON.arrayNode();
            for (JsonNode block : blocks) {
                out.add(block(block));
            }
            return out;
        }

        private ObjectNode block(JsonNode wanted) throws RpcException {
            KnownFields.requireOf(0, wanted, "blockOverrides", "stateOverrides", "calls");
            BlockContext context = context(wanted.path("blockOverrides"));
            StateOverrides.apply(wanted.path("stateOverrides"), 0, world);
            Journal journal = new Journal(world);
            BlockHashHistory.record(journal, context);
            List<ExecutedCall> calls = new ArrayList<>();
            long used = 0;
            int logs = 0;
            for (JsonNode call : wanted.path("calls")) {
                CallRequest request = CallRequest.of(new Arguments(NodeMethods.listOf(call)), 0, engine.chainId());
                ExecutedCall done = call(request, journal, context, used, logs);
                used = done.receipt.cumulativeGasUsed();
                logs += done.receipt.logs().size();
                gasLeft -= done.result.gasUsed();
                calls.add(done);
            }
            journal.commit();
            return render(context, calls, used);
        }

        private BlockContext context(JsonNode overrides) throws RpcException {
            BlockContext next = new BlockContext(
                    parent.number() + 1,
                    parent.timestampSeconds() + 1,
                    parent.coinbase(),
                    parent.gasLimit(),
                    is("validation") ? backend.nextBaseFee() : Word.ZERO,
                    Word.ZERO,
                    Word.ONE,
                    engine.chainId(),
                    chain::hash,
                    fork);
            BlockContext context = BlockOverrides.apply(overrides, 0, next);
            if (context.number() <= parent.number()) {
                throw new RpcException(
                        -38020, "block numbers must be in order: " + context.number() + " <= " + parent.number());
            }
            if (context.timestampSeconds() < parent.timestampSeconds()) {
                throw new RpcException(
                        -38021,
                        "block timestamps must be in order: " + context.timestampSeconds() + " < "
                                + parent.timestampSeconds());
            }
            return context;
        }

        private ExecutedCall call(CallRequest request, Journal journal, BlockContext context, long used, int logs)
                throws RpcException {
            long nonce = request.nonce()
                    .orElseGet(() -> journal.account(request.from()).nonce());
            long gas = Math.min(gasLeft, request.gas().orElse(context.gasLimit() - used));
            if (gas > context.gasLimit() - used) {
                throw new RpcException(-38015, "block gas limit reached: " + gas + " > " + (context.gasLimit() - used));
            }
            Word most = request.price().orElse(Word.ZERO);
            Bytes encoded = new UnsignedTransaction(
                            engine.chainId(),
                            request.type().hasDynamicFee() ? request.type() : TransactionType.DYNAMIC_FEE,
                            nonce,
                            request.tip().compareTo(most) < 0 ? request.tip() : most,
                            most,
                            gas,
                            request)
                    .encoded();
            Transfers transfers = is("traceTransfers") ? new Transfers() : null;
            try {
                SignedTransaction transaction =
                        new SignedTransaction(TransactionReader.read(encoded), encoded, request.from());
                Simulation.requireIntrinsicGas(transaction.transaction());
                TransactionExecutor executor = new TransactionExecutor(
                        journal,
                        context,
                        engine.checks(),
                        engine.precompiles(),
                        engine.codes(),
                        transfers == null ? null : transfers.tracer());
                TransactionResult result = is("validation")
                        ? executor.execute(transaction.transaction(), request.from())
                        : executor.simulate(transaction.transaction(), request.from());
                long total = used + result.gasUsed();
                return new ExecutedCall(
                        transaction,
                        new Receipt(
                                result.isSuccess(),
                                result.gasUsed(),
                                total,
                                logs,
                                transfers == null ? result.logs() : transfers.logs()),
                        result);
            } catch (InvalidTransactionException e) {
                throw new RpcException(
                        code(e.rejection()), "err: " + Refusals.of(e).getMessage());
            }
        }

        private ObjectNode render(BlockContext context, List<ExecutedCall> calls, long used) {
            List<SignedTransaction> transactions =
                    calls.stream().map(ExecutedCall::transaction).toList();
            BlockRoots roots = BlockRoots.of(
                    transactions, calls.stream().map(ExecutedCall::receipt).toList());
            Header header = new Header(
                    parent.hash(),
                    context.coinbase(),
                    Word.ZERO,
                    roots.transactions(),
                    roots.receipts(),
                    roots.logsBloom(),
                    0,
                    context.number(),
                    context.gasLimit(),
                    used,
                    context.timestampSeconds(),
                    Bytes.EMPTY,
                    context.prevRandao(),
                    context.baseFee(),
                    parent.withdrawalsRoot(),
                    0,
                    0,
                    Word.ZERO);
            parent = header;
            ObjectNode out = Rendering.block(header, transactions, List.of(), is("returnFullTransactions"));
            ArrayNode results = out.putArray("calls");
            for (int i = 0; i < calls.size(); i++) {
                results.add(result(calls.get(i), header, i));
            }
            return out;
        }
    }

    private static ObjectNode result(ExecutedCall call, Header header, int index) {
        ObjectNode out = JSON.objectNode();
        out.put("returnData", call.result.output().toString());
        ArrayNode logs = out.putArray("logs");
        Word hash = header.hash();
        for (int place = 0; place < call.receipt.logs().size(); place++) {
            logs.add(Rendering.log(call.receipt, place, call.transaction, header, hash, index));
        }
        out.put("gasUsed", Hex.number(call.result.gasUsed()));
        out.put("status", Hex.number(call.result.isSuccess() ? 1 : 0));
        if (!call.result.isSuccess()) {
            RpcException why = Reverts.of(call.result);
            boolean isRevert =
                    call.result.halt().filter(HaltReason.REVERTED::equals).isPresent();
            ObjectNode error = out.putObject("error");
            error.put("code", isRevert ? why.code() : VM_ERROR);
            error.put("message", isRevert ? why.getMessage() : "vm execution error: " + why.getMessage());
            @Nullable String data = why.data();
            if (data != null) {
                error.put("data", data);
            }
        }
        return out;
    }

    /** Returns the error code that the specification assigns. */
    private static int code(Rejection why) {
        return switch (why) {
            case NONCE_TOO_LOW -> -38010;
            case NONCE_TOO_HIGH -> -38011;
            case MAX_FEE_BELOW_BASE_FEE -> -38012;
            case INTRINSIC_GAS_TOO_LOW -> -38013;
            case INSUFFICIENT_FUNDS, COST_OVERFLOW -> -38014;
            case GAS_LIMIT_ABOVE_BLOCK, GAS_LIMIT_OVERFLOW -> -38015;
            case SENDER_HAS_CODE -> -38024;
            case INIT_CODE_TOO_LARGE -> -38025;
            case MALFORMED,
                    UNSUPPORTED_TYPE,
                    NONCE_OVERFLOW,
                    NONCE_IS_MAX,
                    WRONG_CHAIN,
                    INVALID_SIGNATURE,
                    PRIORITY_FEE_ABOVE_MAX_FEE,
                    BLOBS_NOT_SUPPORTED,
                    BLOB_CREATES_CONTRACT,
                    NO_BLOBS,
                    TOO_MANY_BLOBS,
                    BLOB_HASH_VERSION,
                    MAX_BLOB_FEE_TOO_LOW -> RpcException.INVALID_ARGUMENT;
        };
    }
}
