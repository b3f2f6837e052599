// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Copy;
import net.statemesh.block.copy.Copy.Work;
import net.statemesh.block.copy.Reply;
import net.statemesh.block.head.Head;
import net.statemesh.block.head.Surroundings;
import net.statemesh.block.head.Takeover;
import net.statemesh.block.store.CopyStore;
import org.jspecify.annotations.Nullable;

/** The storage service of a machine, from its start to its death. */
final class NodeProcess implements Surroundings {
    private static final int TICKS_PER_REPORT = 10;

    private final VolumeWorld world;
    private final Machine machine;
    private final Copy copy;
    private final List<Work> queue = new ArrayList<>();
    private @Nullable Takeover takeover;
    private @Nullable Head head;
    private @Nullable User user;
    private boolean hasEnded;
    private int ticks;

    NodeProcess(VolumeWorld world, Machine machine) {
        this.world = world;
        this.machine = machine;
        long startMillis = machine.clock.millis(world.agenda.nowMillis());
        copy = new Copy(
                () -> new CopyStore(machine.disk, VolumeWorld.GEOMETRY, world.random::nextLong),
                () -> world.copyClock(nowMillis()),
                world.copyClock(startMillis));
        later(1, this::tick);
    }

    void end() {
        hasEnded = true;
        forgetHead();
    }

    boolean hasEnded() {
        return hasEnded;
    }

    Optional<Head> head() {
        return Optional.ofNullable(head);
    }

    Optional<User> user() {
        return Optional.ofNullable(user);
    }

    /** @param isRude whether it takes the volume even from a head that lives */
    void attach(boolean isRude) {
        if (hasEnded || head != null || takeover != null) {
            return;
        }
        VolumeState volume = world.volume();
        long token = world.random.nextLong();
        if (isRude) {
            begin(new Takeover.Won(
                    world.apply(new Command.Acquire(volume.id(), volume.term().epoch(), node(), token, token)),
                    true,
                    Set.of()));
        } else {
            takeover = new Takeover(this, volume, token, token, this::begin);
        }
    }

    private void begin(Takeover.Outcome outcome) {
        takeover = null;
        if (outcome instanceof Takeover.Won won) {
            head = new Head(this, VolumeWorld.GEOMETRY, won, this::forgetHead);
            user = new User(head, world.judge, world.random);
        }
    }

    void detach() {
        head().ifPresent(Head::close);
        forgetHead();
    }

    private void forgetHead() {
        head = null;
        user = null;
    }

    private void tick() {
        if (takeover != null) {
            takeover.tick();
        }
        head().ifPresent(Head::tick);
        for (int i = 0; i < 2 && user != null && world.usersAct; i++) {
            later(world.random.nextInt(10), () -> user().ifPresent(User::act));
        }
        if (ticks++ % TICKS_PER_REPORT == 0) {
            askCatalog(
                    () -> {
                        machine.reportedAtMillis = world.agenda.nowMillis();
                        return world.volume();
                    },
                    volume -> head().ifPresent(present -> present.learn(volume)));
        }
        later(Head.TICK_MILLIS, this::tick);
    }

    private void later(long millis, Runnable task) {
        world.agenda.in(millis, () -> {
            if (machine.isStalled) {
                later(Head.TICK_MILLIS, task);
            } else if (!hasEnded) {
                task.run();
            }
        });
    }

    private void serve(Call call, Consumer<Answer> answered) {
        copy.answerAtOnce(call).ifPresentOrElse(answered, () -> {
            queue.add(new Work(call, answered));
            if (queue.size() == 1) {
                later(world.random.nextInt(machine.syncMillis + 1), this::work);
            }
        });
    }

    private void work() {
        List<Work> batch = List.copyOf(queue);
        queue.clear();
        try {
            copy.answer(batch);
        } catch (FaultyDisk.Death _) {
            machine.kill(world.random.nextBoolean(), world.random.nextInt(2_000));
        }
    }

    @Override
    public String node() {
        return machine.name;
    }

    @Override
    public long nowMillis() {
        return machine.clock.millis(world.agenda.nowMillis());
    }

    @Override
    public void decide(Command command, Consumer<Optional<VolumeState>> outcome) {
        askCatalog(() -> world.apply(command), volume -> outcome.accept(Optional.of(volume)));
    }

    private void askCatalog(Supplier<VolumeState> question, Consumer<VolumeState> answered) {
        world.network.send(machine.host, world.catalogHost, () -> {
            VolumeState volume = question.get();
            world.network.send(world.catalogHost, machine.host, () -> later(0, () -> answered.accept(volume)));
        });
    }

    @Override
    public Connection connect(String node, Consumer<Reply> replies, Runnable broken) {
        Machine other = world.machine(node);
        NodeProcess peer = other.process();
        Pipe there = new Pipe(world, machine, other);
        Pipe back = new Pipe(world, other, machine);
        return new Connection() {
            private boolean isClosed;

            @Override
            public void send(Call call) {
                if (world.resetsConnection()) {
                    tell(this::breakDown);
                }
                there.send(() -> {
                    if (peer.hasEnded) {
                        tell(this::breakDown);
                    } else {
                        peer.serve(call, answer -> tell(() -> replies.accept(new Reply(call.id(), answer))));
                    }
                });
            }

            private void breakDown() {
                close();
                broken.run();
            }

            private void tell(Runnable news) {
                back.send(() -> {
                    if (!isClosed && !hasEnded) {
                        news.run();
                    }
                });
            }

            @Override
            public void close() {
                isClosed = true;
            }
        };
    }
}
