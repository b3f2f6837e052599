// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import net.statemesh.evm.type.Bytes;
import net.statemesh.lachesis.Event;
import net.statemesh.validator.core.SigningLog;
import net.statemesh.validator.event.EventCodec;

/** A slashing-protection record on a disk of its own. It reports a key that signs two events for one place, which is what gets slashed. */
final class WatchedLog implements SigningLog {
    private record Place(int epoch, int seq) {}

    private final List<Bytes> events = new ArrayList<>();
    private final Set<Place> signed = new HashSet<>();
    private final EventCodec codec;
    private final Consumer<String> violation;

    WatchedLog(EventCodec codec, Consumer<String> violation) {
        this.codec = codec;
        this.violation = violation;
    }

    @Override
    public List<Bytes> events() {
        return List.copyOf(events);
    }

    @Override
    public void append(Bytes encoded, Runnable meanwhile) {
        Event event = codec.readHead(encoded).event();
        if (!signed.add(new Place(event.epoch(), event.seq()))) {
            violation.accept("honest validator " + event.creator() + " signed event " + event.seq() + " of epoch "
                    + event.epoch() + " twice");
        }
        events.add(encoded);
        meanwhile.run();
    }

    @Override
    public void dropOldest(int count) {
        events.subList(0, count).clear();
    }
}
