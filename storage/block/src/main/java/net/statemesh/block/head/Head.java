// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Request;
import net.statemesh.block.head.Link.Role;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.CopyStore;
import net.statemesh.block.store.Geometry;

/**
 * Reads and writes a volume for one epoch. A write is done when every copy in step has synced it, and at least two disks have. Where that cannot be, it
 * waits, for as long as it takes: an error would make a file system give up. Once the head has ended, nothing that was under way is answered.
 */
public final class Head {
    /** How often {@link #tick} is to be called. */
    public static final long TICK_MILLIS = 50;

    private static final long STALL_MILLIS = 4 * TICK_MILLIS;

    private final Surroundings world;
    private final boolean isWriter;
    private final Runnable fenced;
    private final Turnstile turnstile = new Turnstile();
    private final Members members;
    private final Upkeep upkeep;
    private List<Runnable> held = new ArrayList<>();
    private long sessions;
    private long tickedAtMillis;
    private boolean hasEnded;
    private boolean isReviewing;
    private boolean wantsReview;

    /** @param fenced told once, when a later epoch has begun or the volume is no more */
    public Head(Surroundings world, Geometry geometry, Takeover.Won won, Runnable fenced) {
        this.world = world;
        this.fenced = fenced;
        isWriter = won.isWriter();
        Request.Open open = new Request.Open(isWriter ? world.node() : "");
        members = new Members(
                new Link.Context(world, won.volume().term().epoch(), open, () -> ++sessions, this::review, this::fence),
                won);
        upkeep = new Upkeep(geometry, members, turnstile, this::review);
        tickedAtMillis = world.nowMillis();
    }

    public VolumeState volume() {
        return members.volume();
    }

    /** Within one extent. */
    public void write(long firstBlock, Blocks blocks, Runnable done) {
        change(firstBlock, blocks.count(), new Request.Write(CopyStore.LIVE, firstBlock, blocks), done);
    }

    /** Of {@link Request#MAX_EXTENTS} at most. */
    public void erase(long firstBlock, int count, Runnable done) {
        change(firstBlock, count, new Request.Erase(firstBlock, count), done);
    }

    private void change(long firstBlock, int count, Request request, Runnable done) {
        when(
                upkeep::isSettled,
                () -> turnstile.enter(
                        firstBlock,
                        count,
                        true,
                        leave -> replicate(request, () -> {
                            leave.run();
                            done.run();
                        })));
    }

    private void replicate(Request request, Runnable done) {
        when(
                () -> members.written().size() >= Members.LEAST,
                () -> Link.askAll(members.written(), request, answers -> {
                    if (Collections.frequency(answers, Answer.Plain.DONE) >= Members.LEAST) {
                        done.run();
                    } else {
                        replicate(request, done);
                    }
                }));
    }

    /**
     * Within one extent.
     *
     * @param take is offered what one copy after the other has, until it accepts that
     * @param done told whether it did; only then may what it took be shown to anybody
     */
    public void read(long firstBlock, int count, Predicate<Blocks> take, Consumer<Boolean> done) {
        Predicate<Answer> accept =
                answer -> answer instanceof Answer.Data(Blocks blocks) && blocks.count() == count && take.test(blocks);
        inquire(firstBlock, count, new Request.Read(CopyStore.LIVE, firstBlock, count), accept, done);
    }

    private void inquire(
            long firstBlock, long count, Request request, Predicate<Answer> accept, Consumer<Boolean> done) {
        when(
                upkeep::isSettled,
                () -> turnstile.enter(
                        firstBlock,
                        count,
                        false,
                        leave -> askOne(
                                request,
                                accept,
                                new ArrayList<>(),
                                found -> when(members::holdLease, () -> {
                                    leave.run();
                                    done.accept(found);
                                }))));
    }

    private void askOne(Request request, Predicate<Answer> accept, List<Link> refused, Consumer<Boolean> done) {
        Optional<Link> nearest = members.in(Role.IN_STEP).stream()
                .filter(link -> !refused.contains(link))
                .max(Comparator.comparing(link -> link.node.equals(world.node())));
        nearest.ifPresentOrElse(
                link -> link.ask(request, answer -> {
                    if (accept.test(answer)) {
                        done.accept(true);
                        return;
                    }
                    if (!answer.equals(Link.GIVEN_UP)) {
                        refused.add(link);
                        upkeep.noteDamage();
                    }
                    askOne(request, accept, refused, done);
                }),
                () -> done.accept(false));
    }

    private void when(BooleanSupplier condition, Runnable work) {
        if (hasEnded) {
            return;
        }
        if (condition.getAsBoolean()) {
            work.run();
        } else {
            held.add(() -> when(condition, work));
        }
    }

    /** What the catalog has said of the volume, at whatever time. */
    public void learn(VolumeState state) {
        members.learn(state);
        review();
    }

    /** Lets all copies read all that they have, and mends what is damaged. */
    public void scrub() {
        upkeep.scrub();
    }

    /** Nothing is left to fetch from the volume's source. */
    public void noteFilled() {
        members.noteFilled();
    }

    /** Whether it has nothing to do for the copies that answer. */
    public boolean isIdle() {
        return upkeep.isIdle();
    }

    public HeadStatus status() {
        Map<String, String> troubles = new TreeMap<>();
        members.all().forEach(link -> troubles.put(link.node, link.trouble()));
        troubles.values().removeIf(String::isEmpty);
        List<Link> written = members.written();
        boolean serves = upkeep.isSettled()
                && written.size() >= Members.LEAST
                && written.stream().allMatch(Link::isSound);
        return new HeadStatus(
                volume().term().epoch(),
                isWriter,
                serves,
                members.in(Role.JOINING).stream().map(link -> link.node).toList(),
                upkeep.rebuiltPercent(),
                troubles);
    }

    public void tick() {
        if (!hasEnded) {
            review();
            members.tick();
            upkeep.tick();
        }
    }

    /** Gives the promises back, so that the next head need not wait. */
    public void close() {
        hasEnded = true;
        members.all().forEach(Link::close);
    }

    private void fence() {
        if (!hasEnded) {
            close();
            fenced.run();
        }
    }

    /** What it sets going may call for another one, which follows it. */
    private void review() {
        wantsReview = true;
        if (isReviewing) {
            return;
        }
        isReviewing = true;
        excuseOwnStall();
        while (wantsReview && !hasEnded) {
            wantsReview = false;
            members.review();
            upkeep.review();
            List<Runnable> due = held;
            held = new ArrayList<>();
            due.forEach(Runnable::run);
        }
        isReviewing = false;
    }

    /** Silence while this process did not run is nobody's fault. */
    private void excuseOwnStall() {
        long gapMillis = world.nowMillis() - tickedAtMillis;
        tickedAtMillis += gapMillis;
        if (gapMillis > STALL_MILLIS) {
            members.all().forEach(link -> link.excuse(gapMillis));
        }
    }
}
