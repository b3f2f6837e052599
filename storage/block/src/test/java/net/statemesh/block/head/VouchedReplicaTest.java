// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import net.statemesh.block.catalog.Catalog;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Reply;
import net.statemesh.block.copy.Request;
import net.statemesh.block.store.Geometry;
import org.junit.jupiter.api.Test;

/** A primary with replicas on the unvouched nodes a and b, and on the vouched node v. */
class VouchedReplicaTest implements Surroundings {
    private final Catalog catalog = new Catalog(List.of());
    private final Queue<Runnable> events = new ArrayDeque<>();
    private final Set<String> down = new HashSet<>();
    private final Map<String, Long> digests = new HashMap<>();
    private final AtomicBoolean acknowledged = new AtomicBoolean();
    private final Head head;
    private long nowMillis;

    VouchedReplicaTest() {
        catalog.apply(new Command.Create("db", Geometry.STANDARD.extentBytes(), 3, false, "", false, ""), 1);
        catalog.apply(new Command.Place("db", 1, List.of("a", "b", "v"), List.of(), List.of("a", "b")), 1);
        catalog.apply(new Command.Acquire("db", 0, "earlier", 1, 1), 1);
        catalog.apply(new Command.Update("db", 1, 1, Map.of("a", 1L, "b", 1L, "v", 1L), List.of(), false, false), 1);
        VolumeState won =
                catalog.apply(new Command.Acquire("db", 1, "primary", 2, 1), 1).orElseThrow();
        head = new Head(this, Geometry.STANDARD, new Takeover.Won(won, true, Set.of()), () -> {});
    }

    @Test
    void writeContinuesWithoutAnUnvouchedReplica() {
        writeWithout("a");
        assertThat(acknowledged).isTrue();
        assertThat(head.volume().copies().inStep()).containsOnlyKeys("b", "v");
    }

    @Test
    void writeWaitsForTheVouchedReplica() {
        writeWithout("v");
        assertThat(acknowledged).isFalse();
        assertThat(head.volume().copies().inStep()).containsKey("v");
        down.clear();
        run();
        assertThat(acknowledged).isTrue();
    }

    @Test
    void writeContinuesWithAVouchedReplacement() {
        writeWithout("v");
        head.learn(catalog.apply(
                        new Command.Place(
                                "db",
                                head.volume().revision(),
                                List.of("a", "b", "v", "w"),
                                List.of("v"),
                                List.of("a", "b")),
                        1)
                .orElseThrow());
        run();
        assertThat(acknowledged).isTrue();
        assertThat(head.volume().copies().inStep()).containsOnlyKeys("a", "b", "w");
    }

    @Test
    void unvouchedReplicasCannotOutvoteTheVouchedOne() {
        digests.putAll(Map.of("a", 70L, "b", 70L, "v", 80L));
        run();
        assertThat(digests.values()).containsOnly(80L);
    }

    @Test
    void unvouchedReplicaLeavesWithoutASuccessor() {
        head.learn(catalog.apply(
                        new Command.Place(
                                "db",
                                head.volume().revision(),
                                List.of("a", "b", "v"),
                                List.of("a"),
                                List.of("a", "b")),
                        1)
                .orElseThrow());
        run();
        assertThat(head.volume().copies().inStep()).containsOnlyKeys("b", "v");
    }

    private void writeWithout(String node) {
        run();
        down.add(node);
        head.erase(0, 1, () -> acknowledged.set(true));
        run();
    }

    private void run() {
        for (int tick = 0; tick < 400; tick++) {
            nowMillis += Head.TICK_MILLIS;
            head.tick();
            while (!events.isEmpty()) {
                events.remove().run();
            }
        }
    }

    @Override
    public String node() {
        return "primary";
    }

    @Override
    public long nowMillis() {
        return nowMillis;
    }

    @Override
    public void decide(Command command, Consumer<Optional<VolumeState>> outcome) {
        events.add(() -> outcome.accept(catalog.apply(command, 1)));
    }

    @Override
    public Connection connect(String node, Consumer<Reply> replies, Runnable broken) {
        return new Connection() {
            private boolean isBroken;

            @Override
            public void send(Call call) {
                events.add(() -> {
                    isBroken |= down.contains(node);
                    if (!isBroken) {
                        replies.accept(new Reply(call.id(), answer(node, call.request())));
                    }
                });
            }

            @Override
            public void close() {
                isBroken = true;
            }
        };
    }

    private Answer answer(String node, Request request) {
        return switch (request) {
            case Request.Open _ -> new Answer.Opened(1);
            case Request.Ping _ -> new Answer.Promised(nowMillis);
            case Request.ListDigests _ -> new Answer.Digests(1, new long[] {digests.getOrDefault(node, 0L)});
            case Request.Adopt(int _, int _, long digest) -> {
                digests.put(node, digest);
                yield Answer.Plain.DONE;
            }
            default -> Answer.Plain.DONE;
        };
    }
}
