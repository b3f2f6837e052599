// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.nio.ByteBuffer;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Reading;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.jspecify.annotations.Nullable;

/** Reads and writes the epoch and progress records in the store's metadata. */
public final class ChainRecords {
    private static final byte[] EPOCH = Keys.of("epoch");
    private static final byte[] PROGRESS = Keys.of("progress");

    private ChainRecords() {}

    /** Returns the current epoch, or null for a new store. */
    public static @Nullable EpochRecord epoch(Reading reading) {
        byte[] number = reading.get(Table.META, EPOCH);
        return number == null ? null : epoch(reading, Keys.number(number, 0));
    }

    /** Returns null for an epoch that has not begun or is pruned. */
    public static @Nullable EpochRecord epoch(Reading reading, long number) {
        byte[] encoded = reading.get(Table.META, epochKey(number));
        return encoded == null ? null : EpochRecord.decode(encoded);
    }

    /** The event that decided a block after genesis. A block that needs no decision has its epoch and Lamport time 0 here. */
    static EventId atropos(Header header) {
        return EventId.read(ByteBuffer.wrap(header.extraData().shared()));
    }

    /** Removes the record of an epoch whose blocks are pruned. */
    static void forget(long epoch, Writes writes) {
        writes.remove(Table.META, epochKey(epoch));
    }

    /** The number of the oldest epoch that has a record. */
    static long oldestEpoch(Reading reading) {
        long[] oldest = {1};
        reading.scan(Table.META, epochKey(0), epochKey(Integer.MAX_VALUE), (key, value) -> {
            oldest[0] = Keys.number(key, EPOCH.length);
            return false;
        });
        return oldest[0];
    }

    private static byte[] epochKey(long number) {
        return Keys.join(EPOCH, Keys.of(number));
    }

    static void begin(EpochRecord epoch, Writes writes) {
        writes.put(Table.META, epochKey(epoch.number()), epoch.encode());
        writes.put(Table.META, EPOCH, Keys.of(epoch.number()));
        write(epoch.start(), writes);
    }

    /** Resets the records to the start of this epoch. */
    static void goBackTo(EpochRecord epoch, int newest, Writes writes) {
        for (long each = epoch.number() + 1L; each <= newest; each++) {
            writes.remove(Table.META, epochKey(each));
        }
        begin(epoch, writes);
    }

    static Progress progress(Reading reading) {
        byte[] encoded = reading.get(Table.META, PROGRESS);
        if (encoded == null) {
            throw new IllegalStateException("the store has no progress record");
        }
        return Progress.read(ByteBuffer.wrap(encoded));
    }

    static void write(Progress progress, Writes writes) {
        ByteBuffer out = ByteBuffer.allocate(Progress.BYTES);
        progress.write(out);
        writes.put(Table.META, PROGRESS, out.array());
    }
}
