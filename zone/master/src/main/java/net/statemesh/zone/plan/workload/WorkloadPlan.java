// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The writes that a planner accumulates for one workload. */
public final class WorkloadPlan {
    /** Limits the pods created per pass, so that one workload cannot delay the others. */
    public static final int MAX_CREATES = 50;

    private final List<Write> writes = new ArrayList<>();
    private @Nullable Duration recheckAfter;

    public List<Write> writes() {
        return List.copyOf(writes);
    }

    /** Returns when to plan again without a change. */
    public Optional<Duration> recheckAfter() {
        return Optional.ofNullable(recheckAfter);
    }

    public boolean isEmpty() {
        return writes.isEmpty();
    }

    public void add(Write write) {
        writes.add(write);
    }

    /** Adds a write, and an Event to record after it succeeds. */
    public void add(Write write, Note note) {
        writes.add(write);
        tell(note);
    }

    public void tell(Note note) {
        writes.add(new Write.Tell(note));
    }

    /** Adds a status write if the objects differ. */
    public <T extends HasMetadata> void status(T seen, T wanted) {
        if (!seen.equals(wanted)) {
            writes.add(new Write.Status(seen, wanted));
        }
    }

    /** Schedules a recheck. The earliest one applies. */
    public void recheck(Duration after) {
        if (after.isPositive() && (recheckAfter == null || after.compareTo(recheckAfter) < 0)) {
            recheckAfter = after;
        }
    }
}
