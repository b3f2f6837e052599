// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What one workload needs next; a planner adds to it step by step. */
public final class WorkloadPlan {
    /** Pods made in one pass; the rest follows in the next, so that one workload cannot hold up the others. */
    public static final int MAX_CREATES = 50;

    private final List<Write> writes = new ArrayList<>();
    private @Nullable Duration recheckAfter;

    public List<Write> writes() {
        return List.copyOf(writes);
    }

    /** When time alone changes the plan. */
    public Optional<Duration> recheckAfter() {
        return Optional.ofNullable(recheckAfter);
    }

    public boolean isEmpty() {
        return writes.isEmpty();
    }

    public void add(Write write) {
        writes.add(write);
    }

    /** A step, and what is told when it was taken. */
    public void add(Write write, Note note) {
        writes.add(write);
        tell(note);
    }

    public void tell(Note note) {
        writes.add(new Write.Tell(note));
    }

    /** Nothing when the status is as wanted. */
    public <T extends HasMetadata> void status(T seen, T wanted) {
        if (!seen.equals(wanted)) {
            writes.add(new Write.Status(seen, wanted));
        }
    }

    /** The earliest of several wins. */
    public void recheck(Duration after) {
        if (after.isPositive() && (recheckAfter == null || after.compareTo(recheckAfter) < 0)) {
            recheckAfter = after;
        }
    }
}
