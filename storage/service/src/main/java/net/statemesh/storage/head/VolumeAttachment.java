// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.head.Head;
import net.statemesh.block.head.HeadStatus;
import net.statemesh.block.head.Takeover;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.catalog.Question;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node the primary of a volume across epochs. If a maintenance primary displaces a mount's primary, this
 * class takes the volume back and repeats the pending operations. It ends if another mount has used the volume. A
 * maintenance attachment ends as soon as it loses the volume.
 *
 * <p>The constructor, {@link #end}, {@link #learn}, {@link #beforeSnapshots} and the getters may run on any thread.
 * Everything else runs on {@link #loop}.
 */
final class VolumeAttachment {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeAttachment.class);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final long RETRY_MILLIS = 100;
    private static final Duration SCRUB_INTERVAL = Duration.ofDays(7);

    /** An operation that restarts on each new primary until it completes. */
    @FunctionalInterface
    interface Operation {
        void begin(Head head, Consumer<Boolean> done);
    }

    private record Pending(Operation operation, CompletableFuture<Boolean> result) {}

    final Claim claim;
    final EventLoop loop;
    final Filling filling;

    /** Completes when the volume first serves requests. */
    final CompletableFuture<VolumeState> ready = new CompletableFuture<>();

    /** Completes with the reason when the attachment ends. */
    final CompletableFuture<IOException> ended = new CompletableFuture<>();

    private final RealSurroundings world;
    private final Set<Pending> inFlight = new LinkedHashSet<>();
    private final Future<?> ticks;
    private @Nullable Takeover takeover;
    private @Nullable Head head;
    private boolean hasHeld;
    private long retryAtMillis;
    private long scrubBegunForMillis;
    private volatile @Nullable VolumeState volume;
    private volatile @Nullable HeadStatus status;
    private volatile String obstacle = "is unavailable: the volume catalog does not respond";

    VolumeAttachment(Neighbourhood around, Claim claim) {
        this.claim = claim;
        loop = around.transport().loop();
        world = new RealSurroundings(
                around, loop, claim.volume(), new SnapshotFlush(claim.volume(), claim.isResumed()));
        hasHeld = claim.isResumed();
        filling = new Filling(this, around, claim.volume());
        ticks = loop.scheduleWithFixedDelay(this::tick, 0, Head.TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Requires {@link #ready} to have completed. */
    VolumeState volume() {
        return Objects.requireNonNull(volume);
    }

    Optional<HeadStatus> status() {
        return Optional.ofNullable(status);
    }

    String obstacle() {
        return obstacle;
    }

    /** Fails only if the attachment ends. */
    CompletableFuture<Boolean> perform(Operation operation) {
        if (ended.isDone()) {
            return CompletableFuture.failedFuture(ended.resultNow());
        }
        Pending pending = new Pending(operation, new CompletableFuture<>());
        inFlight.add(pending);
        begin(pending);
        return pending.result;
    }

    CompletableFuture<Boolean> write(long firstBlock, Blocks blocks) {
        return perform((current, done) -> current.write(firstBlock, blocks, () -> done.accept(true)));
    }

    private void begin(Pending pending) {
        if (head != null) {
            pending.operation.begin(head, outcome -> {
                inFlight.remove(pending);
                pending.result.complete(outcome);
            });
        }
    }

    void learn(VolumeState state) {
        loop.execute(() -> Optional.ofNullable(head).ifPresent(current -> current.learn(state)));
    }

    void beforeSnapshots(Runnable userFlush) {
        world.flush().use(userFlush);
    }

    /** Ends the attachment. The reason completes "the volume …". */
    void end(String why) {
        loop.execute(() -> {
            IOException failure = new IOException("the volume " + why);
            if (ended.complete(failure)) {
                LOG.info("event=primary-stopped volume={} why=\"it {}\"", claim.volume(), why);
                ticks.cancel(false);
                Optional.ofNullable(takeover).ifPresent(Takeover::stopProbing);
                Optional.ofNullable(head).ifPresent(Head::close);
                filling.close();
                ready.completeExceptionally(failure);
                List.copyOf(inFlight).forEach(pending -> pending.result.completeExceptionally(failure));
            }
        });
    }

    private void tick() {
        try {
            if (head != null) {
                tickPrimary(head);
            } else if (takeover != null) {
                takeover.tick();
            } else if (world.nowMillis() >= retryAtMillis) {
                retryAtMillis = world.nowMillis() + RETRY_MILLIS;
                world.ask(
                        new Question.LookUp(claim.volume()),
                        state -> state.ifPresentOrElse(this::attempt, () -> end("is not in the catalog")));
            }
        } catch (RuntimeException e) {
            LOG.error("event=primary-failed volume={}", claim.volume(), e);
            Optional.ofNullable(head).ifPresent(Head::close);
            fenced(); // the next epoch starts from the state on disk
        }
    }

    private void tickPrimary(Head current) {
        current.tick();
        VolumeState state = current.volume();
        HeadStatus now = current.status();
        HeadStatus before = status;
        if (before == null
                || before.serving() != now.serving()
                || !before.troubles().equals(now.troubles())
                || !volume().copies().equals(state.copies())) {
            LOG.info(
                    "event=primary volume={} epoch={} serving={} inSync={} troubles={}",
                    state.id(),
                    now.epoch(),
                    now.serving(),
                    state.copies().inStep().keySet(),
                    now.troubles());
            obstacle = "has too few working replicas: " + now.troubles();
        }
        volume = state;
        status = now;
        if (now.serving()) {
            ready.complete(state);
            filling.proceed(current);
        }
        if (System.currentTimeMillis() - state.scrubbedAtMillis() > SCRUB_INTERVAL.toMillis()
                && scrubBegunForMillis != state.scrubbedAtMillis()) {
            scrubBegunForMillis = state.scrubbedAtMillis();
            current.scrub();
        }
    }

    private void attempt(VolumeState state) {
        if (head != null
                || takeover != null
                || ended.isDone()
                || (volume != null && state.revision() < volume().revision())) {
            return;
        }
        if (claim.hasUser() && !state.keyCheck().equals(claim.keyCheck())) {
            end("was encrypted with a different key: restore its original Secret");
        } else if (hasHeld && state.term().attachment() != claim.attachment()) {
            end("has been used elsewhere meanwhile");
        } else if (state.copies().placed().isEmpty()) {
            obstacle = "has no nodes for its replicas yet";
        } else {
            takeover = new Takeover(
                    world, state, RANDOM.nextLong(), claim.attachment(), claim.isForced() && !hasHeld, this::attempted);
        }
    }

    private void attempted(Takeover.Outcome outcome) {
        takeover = null;
        if (outcome instanceof Takeover.Lost(String why)) {
            lose(why);
        } else if (outcome instanceof Takeover.Won won && !ended.isDone()) {
            hasHeld = claim.hasUser();
            volume = won.volume();
            scrubBegunForMillis = 0;
            head = new Head(world, Geometry.STANDARD, won, this::fenced);
            head.tick();
            List.copyOf(inFlight).forEach(this::begin);
        }
    }

    private void fenced() {
        head = null;
        status = null;
        lose("has another primary");
    }

    private void lose(String why) {
        obstacle = why;
        if (!claim.hasUser()) {
            end(why);
        }
    }
}
