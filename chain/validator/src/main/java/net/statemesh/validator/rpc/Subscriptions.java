// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.ExecutedBlock;
import org.jspecify.annotations.Nullable;

/**
 * The {@code eth_subscribe} subscriptions of one WebSocket connection. Its requests run one at a time, concurrently
 * with the announcer's thread, which sends notifications, and the event loop, which closes it.
 */
final class Subscriptions implements Dispatcher.OwnMethods {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final int MAX_SUBSCRIPTIONS = 1_000;
    /** The limit on subscriptions plus their addresses and topics, across all connections. */
    static final long MAX_INTERESTS = 1_000_000;

    private static final int MAX_HELD = 10_000;

    /**
     * A subscription.
     *
     * @param query set only for logs
     * @param isWhole whether pending transactions are sent in full instead of as hashes
     */
    private record Subscription(String kind, @Nullable LogQuery query, boolean isWhole) {
        int interests() {
            return 1 + (query == null ? 0 : query.terms());
        }
    }

    private final Map<String, Subscription> all = new ConcurrentHashMap<>();
    private final Consumer<byte[]> connection;
    private final Budget interests;
    /**
     * Notifications held back until the subscribe response is sent, because the client does not know the ID before
     * that. Those beyond {@link #MAX_HELD} are lost.
     */
    private @Nullable List<byte[]> held;

    Subscriptions(Consumer<byte[]> connection, Budget interests) {
        this.connection = connection;
        this.interests = interests;
    }

    @Override
    public @Nullable JsonNode answer(String method, Arguments arguments) throws RpcException {
        return switch (method) {
            case "eth_subscribe" -> subscribe(arguments);
            case "eth_unsubscribe" -> JSON.booleanNode(forget(arguments.text(0)));
            default -> null;
        };
    }

    private JsonNode subscribe(Arguments arguments) throws RpcException {
        String kind = arguments.text(0);
        Subscription subscription = switch (kind) {
            case "newHeads" -> new Subscription(kind, null, false);
            case "logs" ->
                new Subscription(kind, LogQuery.of(arguments.optional(1).orElseGet(JSON::objectNode), 1), false);
            case "newPendingTransactions" -> new Subscription(kind, null, arguments.flag(1));
            default ->
                throw new RpcException(
                        RpcException.INVALID_ARGUMENT,
                        "no \"" + kind + "\" subscription in eth namespace; there are newHeads, logs and "
                                + "newPendingTransactions");
        };
        if (all.size() >= MAX_SUBSCRIPTIONS) {
            throw new RpcException(
                    RpcException.TOO_MUCH, "a connection has at most " + MAX_SUBSCRIPTIONS + " subscriptions");
        }
        if (!interests.take(subscription.interests())) {
            throw new RpcException(
                    RpcException.TOO_MUCH,
                    "too many subscriptions: this node keeps " + interests.most
                            + " with all their addresses and topics, for all connections together");
        }
        String id = Hex.newId();
        synchronized (this) {
            held = held == null ? new ArrayList<>() : held;
        }
        all.put(id, subscription);
        return JSON.textNode(id);
    }

    private boolean forget(String id) {
        Subscription subscription = all.remove(id);
        if (subscription != null) {
            interests.give(subscription.interests());
        }
        return subscription != null;
    }

    /** Sends the held notifications after a response has been sent. */
    synchronized void answered() {
        List<byte[]> notifications = held;
        held = null;
        if (notifications != null) {
            notifications.forEach(connection);
        }
    }

    void close() {
        List.copyOf(all.keySet()).forEach(this::forget);
    }

    void appended(ExecutedBlock block) {
        all.forEach((id, subscription) -> {
            if (subscription.kind.equals("newHeads")) {
                sendNotification(id, Rendering.header(block.header(), block.hash()));
            }
            LogQuery query = subscription.query;
            if (query != null) {
                query.visit(block.header(), block.transactions(), block.receipts(), log -> sendNotification(id, log));
            }
        });
    }

    void pending(List<SignedTransaction> transactions) {
        all.forEach((id, subscription) -> {
            if (subscription.kind.equals("newPendingTransactions")) {
                for (SignedTransaction each : transactions) {
                    sendNotification(
                            id,
                            subscription.isWhole
                                    ? Rendering.transaction(each, null, null, 0)
                                    : JSON.textNode(each.hash().toString()));
                }
            }
        });
    }

    private void sendNotification(String id, JsonNode result) {
        ObjectNode message = JSON.objectNode().put("jsonrpc", "2.0").put("method", "eth_subscription");
        message.putObject("params").put("subscription", id).set("result", result);
        byte[] bytes = Dispatcher.bytes(message);
        synchronized (this) {
            if (held == null) {
                connection.accept(bytes);
            } else if (held.size() < MAX_HELD) {
                held.add(bytes);
            }
        }
    }
}
