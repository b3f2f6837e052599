// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.time.Duration;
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

    private final List<Caller> voters;
    private final String names;
    private final Map<String, String> addresses = new ConcurrentHashMap<>();

    public CatalogClient(Transport transport, List<Voter> all) {
        all.forEach(voter -> addresses.put(voter.node(), voter.address()));
        voters = all.stream()
                .map(voter -> new Caller(transport, new Endpoint(voter.node(), voter.address()), TOPIC, PATIENCE))
                .toList();
        names = all.stream().map(Voter::node).collect(Collectors.joining(", "));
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
        CompletableFuture.allOf(voters.stream()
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
        if (!in.isReadable() && notLeading.incrementAndGet() > voters.size() / 2) {
            CompletableFuture.delayedExecutor(LEADER_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> giveUp(first));
        }
        return in.isReadable() && first.complete(read(in));
    }

    private void giveUp(CompletableFuture<View> first) {
        if (!first.isDone()) {
            first.completeExceptionally(
                    new IOException("the catalog of volumes does not answer: it needs most of " + names));
        }
    }

    private View read(ByteBuf in) {
        View view = Json.read(ByteBufUtil.getBytes(in), View.class);
        addresses.putAll(view.addresses());
        return view;
    }
}
