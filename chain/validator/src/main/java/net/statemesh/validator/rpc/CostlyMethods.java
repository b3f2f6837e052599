// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Methods that keep a processor busy, or a disk. They have a few threads of their own and are answered in their order: cheap questions never wait
 * for them, nor does the chain, nor queries for calls. As a connection asks one thing after the other, who asks much waits for himself.
 */
final class CostlyMethods {
    /** Most that wait for a thread. */
    static final int MAX_WAITING = 1_000;

    /** Each keeps programs that it has run in memory, so they are few on a large machine as well. */
    private static final int THREADS = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 8);

    private static final int IDLE_SECONDS = 30;
    private static final Set<String> CALLS =
            Set.of("eth_call", "eth_createAccessList", "eth_estimateGas", "eth_fillTransaction", "eth_simulateV1");
    private static final Set<String> QUERIES = Set.of(
            "eth_feeHistory",
            "eth_getFilterChanges",
            "eth_getFilterLogs",
            "eth_getLogs",
            "eth_getProof",
            "txpool_content");

    private final ThreadPoolExecutor calls = threads("rpc-call-");
    private final ThreadPoolExecutor queries = threads("rpc-query-");

    private static ThreadPoolExecutor threads(String name) {
        ThreadPoolExecutor threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING),
                Thread.ofPlatform().daemon().name(name, 0).factory());
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /** Answers where such a method belongs, and all others at once. */
    JsonNode answer(String method, Callable<JsonNode> question) throws RpcException {
        if (CALLS.contains(method) || method.startsWith("debug_trace")) {
            return answer(calls, question);
        }
        return answer(QUERIES.contains(method) ? queries : Runnable::run, question);
    }

    private static JsonNode answer(Executor threads, Callable<JsonNode> question) throws RpcException {
        FutureTask<JsonNode> answer = new FutureTask<>(question);
        try {
            threads.execute(answer);
            return answer.get();
        } catch (RejectedExecutionException e) {
            throw new RpcException(
                    RpcException.TOO_MUCH,
                    "too busy: " + MAX_WAITING + " such requests are queued, which is the limit; retry in a moment");
        } catch (InterruptedException e) {
            // who has asked is gone
            answer.cancel(true);
            if (threads instanceof ThreadPoolExecutor pool) {
                pool.remove(answer);
            }
            Thread.currentThread().interrupt();
            throw new RpcException(RpcException.INTERNAL, "interrupted");
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case RpcException known -> throw known;
                case RuntimeException unexpected -> throw unexpected;
                case Error unexpected -> throw unexpected;
                case null, default -> throw new IllegalStateException("a query failed", e);
            }
        }
    }
}
