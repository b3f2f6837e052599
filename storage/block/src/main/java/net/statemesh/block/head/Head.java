// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.ArrayList;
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
import net.statemesh.block.head.ReplicaClient.Role;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.CopyStore;
import net.statemesh.block.store.Geometry;

/**
 * The primary of a volume for one epoch.
 *
 * <p>A write goes to all in-sync and joining replicas. It completes when every in-sync replica, and at least two disks,
 * have synced it, and one of them is on a vouched node. Otherwise it waits indefinitely, because an error would shut
 * the file system down.
 *
 * <p>A read tries the in-sync replicas in turn, the local one first. It completes only while all of them grant a lease,
 * so a fenced primary cannot return stale data. A range lock orders overlapping requests, and none starts until
 * {@link Maintenance} has made the replicas equal.
 *
 * <p>All methods and callbacks run on one thread and never block. Waiting work is retried on each tick and state
 * change. After the primary is closed or fenced, pending requests never complete.
 */
public final class Head {
    /** The interval between calls of {@link #tick}. */
    public static final long TICK_MILLIS = 50;

    private static final long STALL_MILLIS = 4 * TICK_MILLIS;

    private final Surroundings world;
    private final boolean isWriter;
    private final Runnable fenced;
    private final RangeLock rangeLock = new RangeLock();
    private final ReplicaMembership members;
    private final Maintenance maintenance;
    private List<Runnable> waiting = new ArrayList<>();
    private long sessions;
    private long tickedAtMillis;
    private boolean hasEnded;
    private boolean isReviewing;
    private boolean wantsReview;

    /** Starts the primary. It runs {@code fenced} once if a newer epoch begins or the volume is deleted. */
    public Head(Surroundings world, Geometry geometry, Takeover.Won won, Runnable fenced) {
        this.world = world;
        this.fenced = fenced;
        isWriter = won.isWriter();
        Request.Open open = new Request.Open(isWriter ? world.node() : "");
        members = new ReplicaMembership(
                new ReplicaClient.Context(
                        world, won.volume().term().epoch(), open, () -> ++sessions, this::review, this::fence),
                won);
        maintenance = new Maintenance(geometry, members, rangeLock, this::review);
        tickedAtMillis = world.nowMillis();
    }

    public VolumeState volume() {
        return members.volume();
    }

    /** Writes blocks within one extent. The caller keeps writes and erases within the volume's size. */
    public void write(long firstBlock, Blocks blocks, Runnable done) {
        change(firstBlock, blocks.count(), new Request.Write(CopyStore.LIVE, firstBlock, blocks), done);
    }

    /** Erases at most {@link Request#MAX_EXTENTS} extents. */
    public void erase(long firstBlock, int count, Runnable done) {
        change(firstBlock, count, new Request.Erase(firstBlock, count), done);
    }

    private void change(long firstBlock, int count, Request request, Runnable done) {
        when(
                maintenance::isSettled,
                () -> rangeLock.enter(
                        firstBlock,
                        count,
                        true,
                        leave -> replicate(request, () -> {
                            leave.run();
                            done.run();
                        })));
    }

    private void replicate(Request request, Runnable done) {
        when(() -> ReplicaMembership.suffice(members.written()), () -> send(members.written(), request, done));
    }

    private void send(List<ReplicaClient> links, Request request, Runnable done) {
        ReplicaClient.askAll(links, request, answers -> {
            if (ReplicaMembership.suffice(ReplicaClient.those(links, answers, Answer.Plain.DONE::equals))) {
                done.run();
            } else {
                replicate(request, done);
            }
        });
    }

    /**
     * Reads blocks within one extent. Blocks past the volume's end are holes.
     *
     * @param take receives each replica's data in turn until it accepts one
     * @param done receives whether it did; the data must not be exposed earlier
     */
    public void read(long firstBlock, int count, Predicate<Blocks> take, Consumer<Boolean> done) {
        Predicate<Answer> accept =
                answer -> answer instanceof Answer.Data(Blocks blocks) && blocks.count() == count && take.test(blocks);
        readLocked(firstBlock, count, new Request.Read(CopyStore.LIVE, firstBlock, count), accept, done);
    }

    private void readLocked(
            long firstBlock, long count, Request request, Predicate<Answer> accept, Consumer<Boolean> done) {
        when(
                maintenance::isSettled,
                () -> rangeLock.enter(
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

    private void askOne(
            Request request, Predicate<Answer> accept, List<ReplicaClient> refused, Consumer<Boolean> done) {
        Optional<ReplicaClient> nearest = members.in(Role.IN_STEP).stream()
                .filter(link -> !refused.contains(link))
                .max(Comparator.comparing((ReplicaClient link) -> link.node.equals(world.node()))
                        .thenComparing(ReplicaClient::isVouched));
        nearest.ifPresentOrElse(
                link -> link.ask(request, answer -> {
                    if (accept.test(answer)) {
                        done.accept(true);
                        return;
                    }
                    if (!answer.equals(ReplicaClient.GIVEN_UP)) {
                        refused.add(link);
                        maintenance.noteDamage();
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
            waiting.add(() -> when(condition, work));
        }
    }

    /** Accepts a catalog entry, which may be outdated. */
    public void learn(VolumeState state) {
        members.learn(state);
        review();
    }

    public void scrub() {
        maintenance.scrub();
    }

    /** Records that the restore has completed. */
    public void noteFilled() {
        members.noteFilled();
    }

    /** Returns whether no maintenance is pending. */
    public boolean isIdle() {
        return maintenance.isIdle();
    }

    public HeadStatus status() {
        Map<String, String> troubles = new TreeMap<>();
        members.all().forEach(link -> troubles.put(link.node, link.trouble()));
        troubles.values().removeIf(String::isEmpty);
        List<ReplicaClient> written = members.written();
        boolean serves = maintenance.isSettled()
                && ReplicaMembership.suffice(written)
                && written.stream().allMatch(ReplicaClient::isSound);
        return new HeadStatus(
                volume().term().epoch(),
                isWriter,
                serves,
                members.in(Role.JOINING).stream().map(link -> link.node).toList(),
                maintenance.rebuiltPercent(),
                troubles);
    }

    public void tick() {
        if (!hasEnded) {
            review();
            members.tick();
            maintenance.tick();
        }
    }

    /** Releases the leases, so that the next primary need not wait. */
    public void close() {
        hasEnded = true;
        members.all().forEach(ReplicaClient::close);
    }

    private void fence() {
        if (!hasEnded) {
            close();
            fenced.run();
        }
    }

    /** Updates membership and maintenance, and retries waiting work. Nested calls are deferred. */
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
            maintenance.review();
            List<Runnable> due = waiting;
            waiting = new ArrayList<>();
            due.forEach(Runnable::run);
        }
        isReviewing = false;
    }

    /** A pause of this process must not count as a replica's timeout. */
    private void excuseOwnStall() {
        long gapMillis = world.nowMillis() - tickedAtMillis;
        tickedAtMillis += gapMillis;
        if (gapMillis > STALL_MILLIS) {
            members.all().forEach(link -> link.excuse(gapMillis));
        }
    }
}
