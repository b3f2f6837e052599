// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.node;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.atomic.LongAdder;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.validator.core.BlockListener;
import net.statemesh.validator.rpc.Dispatcher;
import net.statemesh.validator.rpc.RpcServer;

/** The Prometheus metrics of a node. */
public final class NodeFigures implements MeterBinder, BlockListener {
    private final ValidatorNode node;
    private final Dispatcher dispatcher;
    private final RpcServer rpc;
    private final LongAdder blocks = new LongAdder();
    private final LongAdder transactions = new LongAdder();
    private final LongAdder gas = new LongAdder();
    private volatile long head;

    public NodeFigures(ValidatorNode node, Dispatcher dispatcher, RpcServer rpc) {
        this.node = node;
        this.dispatcher = dispatcher;
        this.rpc = rpc;
        node.listen(this);
    }

    @Override
    public void appended(ExecutedBlock block) {
        head = block.header().number();
        blocks.increment();
        transactions.add(block.transactions().size());
        gas.add(block.header().gasUsed());
    }

    @Override
    public void skipped(java.util.List<ExecutedBlock.Skipped> skipped) {
        // Skipped transactions have no metric.
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("statemesh.chain.head", () -> head)
                .description("number of the latest block since the node started")
                .register(registry);
        Gauge.builder("statemesh.chain.epoch", () -> node.status().epoch().number())
                .description("the running epoch")
                .register(registry);
        Gauge.builder(
                        "statemesh.chain.protocol.version",
                        () -> node.status().epoch().protocolVersion())
                .description("protocol version of the running epoch")
                .register(registry);
        Gauge.builder("statemesh.chain.halted", () -> node.status().condition().isHalted() ? 1 : 0)
                .description("1 while blocks are long overdue")
                .register(registry);
        Gauge.builder("statemesh.chain.peers", () -> node.peers().count())
                .description("connected nodes")
                .register(registry);
        Gauge.builder("statemesh.chain.waiting", () -> node.pool().size())
                .description("pending transactions")
                .register(registry);
        Gauge.builder("statemesh.chain.rpc.connections", rpc::connections)
                .description("open JSON-RPC connections")
                .register(registry);
        count(registry, "statemesh.chain.blocks", "blocks since the start", blocks);
        count(registry, "statemesh.chain.transactions", "transactions in blocks since the start", transactions);
        count(registry, "statemesh.chain.gas", "gas used since the start", gas);
        FunctionCounter.builder(
                        "statemesh.chain.refused.events",
                        node,
                        each -> each.status().refusedEvents())
                .description("events from other nodes that this node has rejected since it started")
                .register(registry);
        FunctionCounter.builder("statemesh.chain.rpc.requests", dispatcher, Dispatcher::answered)
                .tag("outcome", "answered")
                .description("JSON-RPC requests")
                .register(registry);
        FunctionCounter.builder("statemesh.chain.rpc.requests", dispatcher, Dispatcher::failed)
                .tag("outcome", "failed")
                .description("JSON-RPC requests")
                .register(registry);
    }

    private static void count(MeterRegistry registry, String name, String description, LongAdder counter) {
        FunctionCounter.builder(name, counter, LongAdder::sum)
                .description(description)
                .register(registry);
    }
}
