// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.wire.Caller;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Endpoint;
import net.statemesh.storage.wire.Json;
import net.statemesh.storage.wire.Transport;

/** Asks all voters at once: no time goes into finding the leader, and the next one has heard all reports already. */
public final class CatalogClient {
    /** Of lines to a voter; no volume has such an id. */
    public static final String TOPIC = "/catalog";

    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private static final Duration INSISTENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final long LEADER_MILLIS = 1_000;

    private final Transport transport;
    private final Map<Voter, Caller> callers = new ConcurrentHashMap<>();
    private final Map<String, String> addresses = new ConcurrentHashMap<>();

    public CatalogClient(Transport transport, List<Voter> all) {
        this.transport = transport;
        turnTo(all);
    }

    public void follow(Directory directory) {
        addresses.put(Credentials.CONTROLLER, directory.controllerAddress());
        turnTo(directory.all());
    }

    private synchronized void turnTo(List<Voter> all) {
        for (Voter voter : all) {
            addresses.put(voter.node(), voter.address());
            callers.computeIfAbsent(
                    voter, _ -> new Caller(transport, new Endpoint(voter.node(), voter.address()), TOPIC, PATIENCE));
        }
        Map<Voter, Caller> former = new HashMap<>(callers);
        all.forEach(former::remove);
        callers.keySet().removeAll(former.keySet());
        former.values().forEach(Caller::close);
    }

    /** Where it has moved to, if it has. */
    public Endpoint latest(Endpoint known) {
        return new Endpoint(known.name(), addresses.getOrDefault(known.name(), known.address()));
    }

    /** As the catalog said last. */
    public Endpoint endpoint(String node) {
        return new Endpoint(node, addresses.getOrDefault(node, ""));
    }

    /** Fails when nobody leads; a command may count all the same. */
    @SuppressWarnings("FutureReturnValueIgnored") // all of them end in the one that is returned
    public CompletableFuture<View> ask(Question question) {
        byte[] json = Json.bytes(question);
        CompletableFuture<View> first = new CompletableFuture<>();
        AtomicInteger notLeading = new AtomicInteger();
        CompletableFuture.allOf(callers.values().stream()
                        .map(voter -> voter.ask(out -> out.writeBytes(json), in -> hear(in, first, notLeading)))
                        .toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, _) -> giveUp(first));
        return first;
    }

    public View await(Question question) throws IOException, InterruptedException {
        return Caller.await(ask(question));
    }

    /** Asks again while the voters start or elect. */
    public View insist(Question question) throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + INSISTENCE.toNanos();
        while (true) {
            try {
                return await(question);
            } catch (IOException e) {
                if (System.nanoTime() - deadlineNanos > 0) {
                    throw e;
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    public Optional<VolumeState> decide(Command command) throws IOException, InterruptedException {
        return insist(new Question.Decide(command)).find(command.volume());
    }

    /** The one that is still silent may be the leader that has died: it is not waited for long. */
    private boolean hear(ByteBuf in, CompletableFuture<View> first, AtomicInteger notLeading) {
        if (!in.isReadable() && notLeading.incrementAndGet() > callers.size() / 2) {
            CompletableFuture.delayedExecutor(LEADER_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> giveUp(first));
        }
        return in.isReadable() && first.complete(read(in));
    }

    private void giveUp(CompletableFuture<View> first) {
        if (!first.isDone()) {
            String names = callers.keySet().stream().map(Voter::node).sorted().collect(Collectors.joining(", "));
            first.completeExceptionally(
                    new IOException("the catalog of volumes does not respond: it needs most of " + names));
        }
    }

    private View read(ByteBuf in) {
        View view = Json.read(ByteBufUtil.getBytes(in), View.class);
        addresses.putAll(view.addresses());
        return view;
    }
}
