// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.copy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import net.statemesh.block.copy.Answer.Plain;
import net.statemesh.block.store.Blocks;
import net.statemesh.block.store.CopyStore;
import net.statemesh.block.store.DiskException;
import org.jspecify.annotations.Nullable;

/**
 * Serves the requests to one volume replica, and rejects those of older primaries. After a disk failure it discards its
 * store and recovers from the journal. The caller authorizes peers and validates ranges.
 */
public final class Copy {
    /** The lease duration: how long a ping blocks newer primaries. */
    public static final long PROMISE_MILLIS = 1_000;

    private static final int SLOTS_VERIFIED_AT_ONCE = 2;
    private static final int EXTENTS_VERIFIED_AT_ONCE = 1_024;

    /** A call that needs the disk, with its callback. */
    public record Work(Call call, Consumer<Answer> answered) {}

    private final Supplier<CopyStore> opener;
    private final LongSupplier clockMillis;
    private final Fence fence;
    private @Nullable CopyStore store;

    public Copy(Supplier<CopyStore> opener, LongSupplier clockMillis, long processStartMillis) {
        this.opener = opener;
        this.clockMillis = clockMillis;
        fence = new Fence(processStartMillis);
    }

    /** May run on any thread. Returns empty if the call needs the disk. */
    public Optional<Answer> answerAtOnce(Call call) {
        return switch (call.request()) {
            case Request.Probe _ -> Optional.of(fence.holder(clockMillis.getAsLong()));
            case Request.Ping(long sentAt) -> Optional.of(fence.promise(call, sentAt, clockMillis.getAsLong()));
            case Request.Release _ -> Optional.of(fence.release(call, clockMillis.getAsLong()));
            default -> Optional.empty();
        };
    }

    /** Executes a batch with a shared commit. Calls must not overlap. */
    public void answer(List<Work> batch) {
        CopyStore open = store;
        store = null;
        Queue<Work> unanswered = new ArrayDeque<>(batch);
        try {
            open = open != null ? open : opener.get();
            List<Answer> answers = new ArrayList<>(batch.size());
            for (Work work : batch) {
                answers.add(admit(work.call, open));
            }
            open.commit(
                    () -> answers.forEach(answer -> unanswered.remove().answered.accept(answer)));
            store = open;
        } catch (DiskException e) {
            unanswered.forEach(work -> work.answered.accept(new Answer.Failed(String.valueOf(e.getMessage()))));
        } finally {
            if (store == null) {
                fence.endSession();
            }
        }
    }

    /** Call only on the thread of {@link #answer}. */
    public long usedBytes() {
        return store == null ? 0 : store.usedBytes();
    }

    /** Call only on the thread of {@link #answer}. */
    public long snapshotBytes() {
        return store == null ? 0 : store.snapshotBytes();
    }

    private Answer admit(Call call, CopyStore open) {
        if (call.epoch() == 0) {
            return readsSnapshot(call.request()) ? perform(call.request(), open) : Plain.FENCED;
        }
        if (call.epoch() < open.epoch() || fence.hasSealed(call)) {
            return Plain.FENCED;
        }
        if (call.request() instanceof Request.Open(String writer)) {
            open.raiseEpoch(call.epoch());
            return fence.open(call, writer, clockMillis.getAsLong()) == Plain.DONE
                    ? new Answer.Opened(open.identity())
                    : Plain.WAIT;
        }
        return fence.serves(call) ? perform(call.request(), open) : new Answer.Failed("its session has ended");
    }

    private static boolean readsSnapshot(Request request) {
        return !(request instanceof Request.Write || request instanceof Request.Adopt)
                && viewOf(request) != CopyStore.LIVE;
    }

    private static int viewOf(Request request) {
        return switch (request) {
            case Request.Read read -> read.view();
            case Request.Write write -> write.view();
            case Request.ListDigests list -> list.view();
            case Request.Adopt adopt -> adopt.view();
            default -> CopyStore.LIVE;
        };
    }

    private static Answer perform(Request request, CopyStore store) {
        if (!store.has(viewOf(request))) {
            return new Answer.Failed("it has no snapshot " + viewOf(request));
        }
        return switch (request) {
            case Request.Read(int view, long first, int count) ->
                store.read(view, first, count).<Answer>map(Answer.Data::new).orElse(Plain.LACKING);
            case Request.ListDigests(int view, int first, int count) ->
                new Answer.Digests(store.identity(), store.digests(view, first, count));
            case Request.Adopt(int view, int extent, long digest) ->
                store.adopt(view, extent, digest) ? Plain.DONE : Plain.LACKING;
            case Request.Verify(int first, int count) ->
                verify(store, first, Math.min(count, EXTENTS_VERIFIED_AT_ONCE));
            case Request.Write(int view, long first, Blocks blocks) -> done(() -> store.write(view, first, blocks));
            case Request.Erase(long first, int count) -> done(() -> store.erase(first, count));
            case Request.Cut(int snapshot) -> done(() -> store.cut(snapshot));
            case Request.Keep(List<Integer> snapshots) -> done(() -> store.keep(snapshots));
            case Request.Open _, Request.Ping _, Request.Probe _, Request.Release _ ->
                throw new IllegalArgumentException(request + " must be handled by the fence");
        };
    }

    private static Answer done(Runnable change) {
        change.run();
        return Plain.DONE;
    }

    private static Answer verify(CopyStore store, int first, int count) {
        int next = first;
        int slots = 0;
        while (next < first + count && slots < SLOTS_VERIFIED_AT_ONCE) {
            slots += store.verify(next++);
        }
        return new Answer.Verified(next);
    }
}
