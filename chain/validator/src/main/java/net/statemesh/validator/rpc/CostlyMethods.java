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
 * Runs expensive methods on two small FIFO thread pools, one for EVM calls and one for queries. The two kinds therefore
 * delay neither each other, cheap requests nor the core. A full queue refuses the request. A connection has one request
 * running at a time, so a heavy client mostly delays itself.
 */
final class CostlyMethods {
    /** The queue length of each pool. */
    static final int MAX_WAITING = 1_000;

    /** Each thread has its own code cache, so the count stays low even on a large machine. */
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

    /** Runs an expensive method on its pool and waits, or any other method on the calling thread. */
    JsonNode answer(String method, Callable<JsonNode> task) throws RpcException {
        if (CALLS.contains(method) || method.startsWith("debug_trace")) {
            return answer(calls, task);
        }
        return answer(QUERIES.contains(method) ? queries : Runnable::run, task);
    }

    private static JsonNode answer(Executor threads, Callable<JsonNode> task) throws RpcException {
        FutureTask<JsonNode> answer = new FutureTask<>(task);
        try {
            threads.execute(answer);
            return answer.get();
        } catch (RejectedExecutionException e) {
            throw new RpcException(
                    RpcException.TOO_MUCH,
                    "too busy: " + MAX_WAITING + " such requests are queued, which is the limit; retry in a moment");
        } catch (InterruptedException e) {
            // The client has disconnected.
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
