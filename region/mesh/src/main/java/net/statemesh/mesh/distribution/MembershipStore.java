// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import net.statemesh.mesh.membership.Membership;

/** The newest membership from any source. It is thread-safe, and verifies no signatures. */
public final class MembershipStore {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final AtomicReference<Membership> current;

    public MembershipStore(Membership initial) {
        current = new AtomicReference<>(initial);
    }

    public Membership current() {
        return Objects.requireNonNull(current.get());
    }

    /** The listener runs on each offering thread after a change, and must not block. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Applies {@link Membership#advance}. */
    public void offer(Membership next) {
        if (current.getAndUpdate(held -> held.advance(next)).version() < next.version()) {
            listeners.forEach(Runnable::run);
        }
    }
}
