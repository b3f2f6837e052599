// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Request;
import net.statemesh.block.head.Link.Role;
import net.statemesh.block.store.CopyStore;
import net.statemesh.block.store.Geometry;
import org.jspecify.annotations.Nullable;

/** What a head does beside reading and writing, one thing at a time, the most urgent first: settle, cut snapshots, rebuild, scrub. */
final class Upkeep {
    private static final int NOT_SCRUBBING = -1;

    private final Geometry geometry;
    private final Members members;
    private final Turnstile turnstile;
    private final Runnable changed;
    private @Nullable Sweep rebuild;
    private List<Integer> keptSnapshots = List.of();
    private boolean isBusy;
    private boolean isSettled;
    private boolean wantsSweep = true;
    private int scrubbedExtents = NOT_SCRUBBING;

    Upkeep(Geometry geometry, Members members, Turnstile turnstile, Runnable changed) {
        this.geometry = geometry;
        this.members = members;
        this.turnstile = turnstile;
        this.changed = changed;
    }

    /** Whether what the last head left unfinished is on all copies or on none. Before that, a read could show what is gone later. */
    boolean isSettled() {
        return isSettled;
    }

    boolean isIdle() {
        return isSettled && !isBusy && !needsSweep() && scrubbedExtents == NOT_SCRUBBING;
    }

    int rebuiltPercent() {
        return rebuild == null ? 0 : rebuild.percent();
    }

    void noteDamage() {
        wantsSweep = true;
    }

    void scrub() {
        scrubbedExtents = Math.max(0, scrubbedExtents);
    }

    /** A scrub takes a step for each tick, which leaves the disks to their users. */
    void tick() {
        if (!isBusy && isSettled && scrubbedExtents != NOT_SCRUBBING) {
            scrubSome();
        }
    }

    void review() {
        VolumeState volume = members.volume();
        if (rebuild != null && !volume.snapshots().ids().equals(keptSnapshots)) {
            rebuild.cancel();
        }
        if (isBusy || volume.copies().inStep().isEmpty()) {
            return;
        }
        Optional<VolumeState.Snapshot> wanted = volume.snapshots().all().stream()
                .filter(each -> !members.haveCut(each) && !volume.filling())
                .findFirst();
        if (!isSettled) {
            settle();
        } else if (wanted.isPresent()) {
            cut(wanted.get().id());
        } else if (needsSweep()) {
            rebuild(() -> {});
        }
    }

    private boolean needsSweep() {
        return wantsSweep
                || !members.in(Role.JOINING).isEmpty()
                || !members.volume().snapshots().ids().equals(keptSnapshots);
    }

    private void settle() {
        isBusy = true;
        new Sweep(geometry, turnstile, members.in(Role.IN_STEP), List.of(CopyStore.LIVE), extents(), equal -> {
                    isSettled = equal;
                    ended();
                })
                .proceed(true);
    }

    /** Those that are no more go first: a copy has room for only so many. */
    private void cut(int snapshot) {
        isBusy = true;
        Link.askAll(
                members.in(Role.IN_STEP),
                new Request.Keep(cutSnapshots()),
                _ -> turnstile.enter(
                        0,
                        Long.MAX_VALUE,
                        false,
                        leave -> Link.askAll(members.in(Role.IN_STEP), new Request.Cut(snapshot), _ -> {
                            members.noteCut(snapshot);
                            leave.run();
                            ended();
                        })));
    }

    private List<Integer> cutSnapshots() {
        return members.volume().snapshots().all().stream()
                .filter(members::haveCut)
                .map(VolumeState.Snapshot::id)
                .toList();
    }

    private void rebuild(Runnable whenEqual) {
        isBusy = true;
        wantsSweep = false;
        keptSnapshots = members.volume().snapshots().ids();
        List<Link> joining = members.in(Role.JOINING);
        List<Integer> views = Stream.concat(Stream.of(CopyStore.LIVE), cutSnapshots().stream())
                .toList();
        Sweep sweep = new Sweep(geometry, turnstile, members.written(), views, extents(), equal -> {
            rebuild = null;
            wantsSweep |= !equal;
            if (equal) {
                joining.forEach(members::admit);
                whenEqual.run();
            }
            ended();
        });
        rebuild = sweep;
        Link.askAll(members.written(), new Request.Keep(cutSnapshots()), _ -> sweep.proceed(true));
    }

    private void scrubSome() {
        if (scrubbedExtents >= extents()) {
            rebuild(() -> {
                scrubbedExtents = NOT_SCRUBBING;
                members.noteScrubbed();
            });
            return;
        }
        isBusy = true;
        Request verify =
                new Request.Verify(scrubbedExtents, Math.min(Request.MAX_EXTENTS, extents() - scrubbedExtents));
        Link.askAll(members.in(Role.IN_STEP), verify, answers -> {
            scrubbedExtents = answers.stream()
                    .mapToInt(answer -> answer instanceof Answer.Verified(int next) ? next : scrubbedExtents)
                    .min()
                    .orElseThrow();
            ended();
        });
    }

    private int extents() {
        return geometry.extentsIn(members.volume().sizeBytes());
    }

    private void ended() {
        isBusy = false;
        changed.run();
    }
}
