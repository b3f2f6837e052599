// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Pinned;
import net.statemesh.ledger.store.Table;
import net.statemesh.ledger.store.Writes;
import net.statemesh.validator.ValidatorErrors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

class RocksStoreTest {
    private static final byte[] KEY = Keys.of("format");

    @TempDir
    Path folder;

    @Test
    void storeSaysItsFormatAndKeepsWhatIsWritten() throws Exception {
        try (RocksStore store = RocksStore.open(folder)) {
            store.write(new Writes().put(Table.META, Keys.of("some"), Keys.of(5)), Durability.PROCESS);
        }
        try (RocksDB raw = RocksDB.openReadOnly(folder.toString())) {
            assertThat(raw.get(KEY)).isEqualTo(Keys.of(1));
        }
        try (RocksStore store = RocksStore.open(folder)) {
            assertThat(store.get(Table.META, Keys.of("some"))).isEqualTo(Keys.of(5));
        }
    }

    @Test
    void closedStoreRefusesAlsoWhatWasPinnedBefore() throws Exception {
        RocksStore store = RocksStore.open(folder);
        try (Pinned pinned = store.pin()) {
            store.close();
            assertThatIllegalStateException()
                    .isThrownBy(() -> pinned.get(Table.META, KEY))
                    .withMessage("the chain's store is closed");
            assertThatIllegalStateException().isThrownBy(() -> pinned.scan(Table.META, KEY, null, (_, _) -> true));
        }
        assertThatIllegalStateException().isThrownBy(store::pin);
        assertThatIllegalStateException().isThrownBy(() -> store.copyTo(folder.resolve("copy")));
        assertThatIllegalStateException()
                .isThrownBy(() -> store.write(new Writes().put(Table.META, KEY, KEY), Durability.PROCESS));
        RocksStore.open(folder).close();
    }

    @Test
    void closingWaitsForAScan() throws Exception {
        RocksStore store = RocksStore.open(folder);
        store.write(new Writes().put(Table.META, Keys.of(1), KEY).put(Table.META, Keys.of(2), KEY), Durability.PROCESS);
        Thread closer = new Thread(store::close);
        AtomicInteger seen = new AtomicInteger();
        store.scan(Table.META, Keys.of(1), null, (key, _) -> {
            if (seen.getAndIncrement() == 0) {
                closer.start();
            }
            while (closer.isAlive() && closer.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            assertThat(closer.isAlive()).isTrue();
            try (Pinned pinned = store.pin()) {
                assertThat(pinned.get(Table.META, key)).isEqualTo(KEY);
            }
            return true;
        });
        closer.join();
        assertThat(seen).hasValue(2);
    }

    @Test
    void storeOfALaterFormatIsRefusedAndLeftAsItIs() throws Exception {
        RocksLibrary.load();
        try (RocksDB later = RocksDB.open(folder.toString())) {
            later.put(KEY, Keys.of(2));
        }
        for (int i = 0; i < 2; i++) {
            assertThatExceptionOfType(StateMeshException.class)
                    .isThrownBy(() -> RocksStore.open(folder))
                    .withMessageContaining("has format 2; this StateMesh reads format 1")
                    .matches(e -> e.code().equals(ValidatorErrors.OTHER_FORMAT));
        }
    }
}
