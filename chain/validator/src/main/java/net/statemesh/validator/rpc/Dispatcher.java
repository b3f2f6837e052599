// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Parses a JSON-RPC request or batch, calls its methods, and serializes the response. It is thread-safe. It blocks
 * until the methods finish, and authenticates no client. It takes the pool's only listener.
 */
public final class Dispatcher {
    /**
     * The limits of a batch.
     *
     * @param batch the number of requests
     * @param batchMillis the time after which the remaining requests are rejected
     * @param answerBytes the response size after which they are rejected
     */
    record Limits(int batch, long batchMillis, int answerBytes) {
        static final Limits DEFAULT = new Limits(1_000, 30_000, 64 << 20);
    }

    private static final int MAX_DEPTH = 32;
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final ObjectMapper MAPPER = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(RpcServer.MAX_REQUEST_BYTES)
                    .build())
            .build());

    private final Backend backend;
    private final Map<String, Method> methods = new HashMap<>();
    private final Predicate<String> isAllowed;
    private final Limits limits;
    private final CostlyMethods costly = new CostlyMethods();
    private final NewTransactions newTransactions = new NewTransactions();
    private final LongAdder answered = new LongAdder();
    private final LongAdder failed = new LongAdder();

    /**
     * Serves the methods that {@code isAllowed} accepts.
     *
     * @param version the result of {@code web3_clientVersion}
     */
    public Dispatcher(Backend backend, long chainId, String version, Predicate<String> isAllowed) {
        this(backend, chainId, version, isAllowed, Limits.DEFAULT);
    }

    Dispatcher(Backend backend, long chainId, String version, Predicate<String> isAllowed, Limits limits) {
        this.backend = backend;
        this.isAllowed = isAllowed;
        this.limits = limits;
        backend.pool().listen(newTransactions::add);
        new BlockMethods(backend).addTo(methods);
        new StateMethods(backend).addTo(methods);
        new FeeMethods(backend).addTo(methods);
        new NodeMethods(backend, chainId, version).addTo(methods);
        new TraceMethods(backend).addTo(methods);
        new Filters(newTransactions).addTo(methods);
        new FilledTransaction(backend, chainId).addTo(methods);
        new ChainConfiguration(backend, chainId).addTo(methods);
        new SimulatedBlocks(backend).addTo(methods);
        new Inclusions(backend).addTo(methods);
        methods.put("rpc_modules", (chain, arguments) -> {
            ObjectNode modules = JSON.objectNode();
            methods.keySet().stream()
                    .filter(isAllowed)
                    .map(name -> name.substring(0, name.indexOf('_')))
                    .distinct()
                    .sorted()
                    .forEach(module -> modules.put(module, "1.0"));
            return modules;
        });
    }

    /** Serves the methods that are specific to a connection, and returns null for all others. */
    interface OwnMethods {
        @Nullable
        JsonNode answer(String method, Arguments arguments) throws RpcException;
    }

    private static final OwnMethods NONE = (method, arguments) -> null;

    NewTransactions newTransactions() {
        return newTransactions;
    }

    /** Returns the response, or null if there is none, as for notifications. */
    public byte @Nullable [] answer(byte[] request) {
        return answer(request, NONE);
    }

    byte @Nullable [] answer(byte[] request, OwnMethods own) {
        JsonNode parsed;
        try {
            parsed = MAPPER.readTree(request);
        } catch (JsonProcessingException e) {
            return refusal(new RpcException(RpcException.PARSE, "parse error: " + shortened(e)));
        } catch (IOException e) {
            throw new IllegalStateException("bytes in memory cannot be read", e);
        }
        if (!parsed.isArray()) {
            ObjectNode answer = answer(parsed, own);
            return answer == null ? null : bytes(answer);
        }
        return batch(parsed, own);
    }

    /** Responds in request order, which some clients rely on. The limits are checked only between requests. */
    private byte @Nullable [] batch(JsonNode requests, OwnMethods own) {
        if (requests.isEmpty() || requests.size() > limits.batch) {
            return refusal(new RpcException(
                    RpcException.INVALID_REQUEST,
                    requests.isEmpty()
                            ? "empty batch"
                            : "batch too large: " + requests.size() + " requests; at most " + limits.batch));
        }
        long startNanos = System.nanoTime();
        ByteArrayOutputStream answers = new ByteArrayOutputStream();
        for (JsonNode each : requests) {
            if (Thread.currentThread().isInterrupted()) {
                return null; // The client has disconnected.
            }
            RpcException refusal = answers.size() == 0 ? null : refusal(startNanos, answers.size());
            ObjectNode answer = refusal == null ? answer(each, own) : error(id(each), refusal);
            if (answer != null) {
                answers.write(answers.size() == 0 ? '[' : ',');
                answers.writeBytes(bytes(answer));
            }
        }
        if (answers.size() == 0) {
            return null;
        }
        answers.write(']');
        return answers.toByteArray();
    }

    private @Nullable RpcException refusal(long startNanos, int answerBytes) {
        if (System.nanoTime() - startNanos >= TimeUnit.MILLISECONDS.toNanos(limits.batchMillis)) {
            return new RpcException(
                    RpcException.TOO_MUCH,
                    "the batch has taken " + limits.batchMillis + " ms, which is the limit; resend this request");
        }
        return answerBytes < limits.answerBytes
                ? null
                : new RpcException(
                        RpcException.TOO_MUCH,
                        "the response to the batch has " + limits.answerBytes
                                + " bytes, which is the limit; resend this request");
    }

    /** Returns an error response without a request ID. */
    static byte[] refusal(RpcException why) {
        return bytes(error(JSON.nullNode(), why));
    }

    /** Returns the error that replaces a response that exceeds the memory budget. */
    static byte[] unread(Budget budget) {
        return refusal(new RpcException(
                RpcException.TOO_MUCH,
                "too many large responses at once: together they may have " + budget.most
                        + " bytes; try again in a moment"));
    }

    private static String shortened(JsonProcessingException e) {
        return e instanceof StreamConstraintsException
                ? "more than " + MAX_DEPTH + " levels of lists and objects, or a name or number that is too long"
                : "" + e.getOriginalMessage();
    }

    private static JsonNode id(JsonNode request) {
        return request.path("id").isMissingNode() ? JSON.nullNode() : request.get("id");
    }

    private @Nullable ObjectNode answer(JsonNode request, OwnMethods own) {
        JsonNode id = id(request);
        boolean isNotification = request.isObject() && !request.has("id");
        ObjectNode answer;
        try {
            if (!request.path("method").isTextual()) {
                throw new RpcException(
                        RpcException.INVALID_REQUEST, "invalid request: an object with a method is expected");
            }
            JsonNode result = call(request.get("method").textValue(), arguments(request.path("params")), own);
            answer = JSON.objectNode().put("jsonrpc", "2.0");
            answer.set("id", id);
            answer.set("result", result);
            answered.increment();
        } catch (RpcException e) {
            failed.increment();
            answer = error(id, e);
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
            // These errors affect only this request, whose memory is free again.
            failed.increment();
            LOG.error("event=rpc-failed method={}", request.path("method"), e);
            answer = error(id, new RpcException(RpcException.INTERNAL, "internal error: " + e.getMessage()));
        }
        return isNotification ? null : answer;
    }

    private static Arguments arguments(JsonNode params) throws RpcException {
        if (params.isArray()) {
            return new Arguments(params);
        }
        if (params.isMissingNode() || params.isNull()) {
            return new Arguments(JSON.arrayNode());
        }
        throw new RpcException(RpcException.INVALID_ARGUMENT, "non-array args: params is a list");
    }

    private JsonNode call(String name, Arguments arguments, OwnMethods own) throws RpcException {
        Method method = methods.get(name);
        if (method == null && !name.equals("eth_subscribe") && !name.equals("eth_unsubscribe")) {
            throw new RpcException(
                    RpcException.NO_SUCH_METHOD, "the method " + name + " does not exist/is not available");
        }
        if (!isAllowed.test(name)) {
            throw new RpcException(
                    RpcException.NO_SUCH_METHOD,
                    "the method " + name
                            + " is not allowed here; enable it with rpcMethods in the node's configuration");
        }
        JsonNode owned = own.answer(name, arguments);
        if (owned != null) {
            return owned;
        }
        if (method == null) {
            throw new RpcException(
                    RpcException.NO_SUCH_METHOD,
                    "notifications not supported over HTTP: connect with WebSocket, or poll a filter (eth_newFilter)");
        }
        return costly.answer(name, () -> answer(method, arguments));
    }

    private JsonNode answer(Method method, Arguments arguments) throws RpcException {
        try (ChainView chain = new ChainView(backend.store())) {
            return method.answer(chain, arguments);
        }
    }

    private static ObjectNode error(JsonNode id, RpcException failure) {
        ObjectNode answer = JSON.objectNode().put("jsonrpc", "2.0");
        answer.set("id", id);
        ObjectNode error = answer.putObject("error");
        error.put("code", failure.code()).put("message", "" + failure.getMessage());
        String data = failure.data();
        if (data != null) {
            error.put("data", data);
        }
        return answer;
    }

    static byte[] bytes(JsonNode node) {
        return Json.bytes(MAPPER, node);
    }

    public long answered() {
        return answered.sum();
    }

    public long failed() {
        return failed.sum();
    }

    /**
     * Parses a list of modules and methods, such as {@code eth,net,debug_traceTransaction}. A leading minus excludes an
     * item, and the last match wins.
     */
    public static Predicate<String> allowed(String list) {
        String[] items = list.strip().split("[\\s,]+", -1);
        return name -> {
            boolean isAllowed = false;
            for (String item : items) {
                boolean isTakenOut = item.startsWith("-");
                String what = isTakenOut ? item.substring(1) : item;
                if (what.equals("all") || name.equals(what) || name.startsWith(what + "_")) {
                    isAllowed = !isTakenOut;
                }
            }
            return isAllowed;
        };
    }

    @Override
    public String toString() {
        return "Dispatcher" + Arrays.toString(methods.keySet().stream().sorted().toArray());
    }
}
