// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import org.junit.jupiter.api.Test;

class RecentWritesTest {
    private static final int KEYS = 200;

    private final RecentWrites recent = new RecentWrites(8_000);

    @Test
    void knowsTheLastWriteOrNothingAndStaysSmall() {
        SplittableRandom random = new SplittableRandom(1);
        Map<Long, Writes.Write> last = new HashMap<>();
        for (int block = 0; block < 500; block++) {
            Writes writes = new Writes();
            for (int i = 0; i < 5; i++) {
                long key = random.nextLong(KEYS);
                if (random.nextInt(4) == 0) {
                    writes.remove(Table.STORAGE, Keys.of(key));
                } else {
                    writes.put(Table.STORAGE, Keys.of(key), Keys.of(random.nextLong()));
                }
                last.put(key, writes.all().getLast());
            }
            recent.during(writes, () -> {});
            long[] known = LongStream.range(0, KEYS)
                    .filter(key -> recent.last(Table.STORAGE, Keys.of(key)) != null)
                    .toArray();
            assertThat(known.length).isBetween(1, 60);
            for (long key : known) {
                assertThat(recent.last(Table.STORAGE, Keys.of(key))).isSameAs(last.get(key));
                assertThat(recent.last(Table.ACCOUNTS, Keys.of(key))).isNull();
            }
        }
    }

    @Test
    void knowsNothingWhileTheStoreMayBeAhead() {
        Writes writes = new Writes().put(Table.ACCOUNTS, Keys.of(1), Keys.of(2));
        recent.during(writes, () -> {});
        recent.during(
                writes,
                () -> assertThat(recent.last(Table.ACCOUNTS, Keys.of(1))).isNull());
        assertThat(recent.last(Table.ACCOUNTS, Keys.of(1)))
                .isSameAs(writes.all().getFirst());
    }
}
