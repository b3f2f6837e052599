// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.store.Geometry;
import net.statemesh.storage.head.VolumeKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FillServerTest {
    private static final int MIB = 1 << 20;
    private static final String KEY = VolumeKey.generate();
    private static final RestoreStatus STARTED =
            new RestoreStatus("url#name", 0, "", "", "", 3L * MIB, 0, 0, List.of());

    private final Map<Integer, IOException> faults = new HashMap<>();
    private String primary = "node-1";
    private final FillServer server = new FillServer(id -> Optional.of(new VolumeState(
            id,
            1,
            3L * MIB,
            "",
            true,
            0,
            new VolumeState.Term(1, primary, 0, 0, 0),
            new VolumeState.Copies(3, false, List.of("node-1", "node-2"), List.of(), Map.of()),
            new VolumeState.Snapshots(0, List.of()),
            "")));
    private final FillProgress progress = FillProgress.resumed(STARTED);

    private final Source source = new Source() {
        @Override
        public long sizeBytes() {
            return 3L * MIB;
        }

        @Override
        public BitSet extents() {
            return BitSet.valueOf(new byte[] {0b111});
        }

        @Override
        public byte[] read(int extent) throws IOException {
            if (faults.containsKey(extent)) {
                throw faults.get(extent);
            }
            return "x".repeat(MIB).getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public void close() {}
    };

    @BeforeEach
    void offer() {
        server.offer("new", source, KEY, progress);
    }

    private String fetch(int extent) {
        if (!(server.answer("new", extent) instanceof Answer.Data data)) {
            return "nothing";
        }
        byte[] clear = new byte[MIB];
        assertThat(new VolumeKey(KEY).open(Geometry.STANDARD.firstBlockOf(extent), data.blocks(), clear, 0))
                .isTrue();
        return new String(clear, 0, 20, StandardCharsets.US_ASCII);
    }

    @Test
    void lostExtentIsReplacedOnlyAfterItsLossIsRecordedAndIsCountedOnce() {
        faults.put(1, new LostExtentException("extents/one"));
        for (int i = 0; i < 10; i++) {
            assertThat(fetch(1)).isEqualTo("nothing");
        }
        RestoreStatus recorded = progress.applyTo(STARTED);
        assertThat(recorded.missing()).containsExactly(new RestoreStatus.Missing(MIB, MIB, "extents/one"));
        progress.reported(recorded);
        assertThat(fetch(1)).startsWith(RestoreStatus.LOST_DATA);

        FillProgress afterRestart = FillProgress.resumed(recorded);
        server.offer("new", source, KEY, afterRestart);
        assertThat(fetch(1)).startsWith(RestoreStatus.LOST_DATA);
        assertThat(afterRestart.applyTo(recorded).missingBytes()).isEqualTo(MIB);
    }

    /** elemental-lf/benji#127: a store once denied an object that it had, which ended the restore. */
    @Test
    void objectThatIsDeniedOnceIsNotLost() {
        faults.put(1, new LostExtentException("extents/one"));
        assertThat(fetch(1)).isEqualTo("nothing");
        faults.clear();

        assertThat(fetch(1)).startsWith("xxx");
        assertThat(progress.applyTo(STARTED)).isEqualTo(STARTED.withProgress(MIB, 0, List.of()));
    }

    /** restic/restic#4895: a store returned errors for one object only. */
    @Test
    void errorIsNeverTakenForALossAndStopsNoOtherExtent() {
        faults.put(0, new IOException("InternalError"));
        for (int i = 0; i < 10; i++) {
            assertThat(fetch(0)).isEqualTo("nothing");
        }

        assertThat(server.failure("new")).isEqualTo("InternalError");
        assertThat(server.offers("new")).isFalse();
        assertThat(fetch(2)).startsWith("xxx");
        assertThat(progress.applyTo(STARTED).missingBytes()).isZero();
    }

    @Test
    void peerIsServedOnlyOnceItIsThePrimary() {
        IntFunction<Answer> connection = server.extentsFor("node-2", "new");

        assertThat(connection.apply(0)).isEqualTo(Answer.Plain.WAIT);
        assertThat(progress.applyTo(STARTED)).isEqualTo(STARTED);

        primary = "node-2";
        assertThat(connection.apply(0)).isInstanceOf(Answer.Data.class);
        assertThat(server.extentsFor("node-1", "new").apply(0)).isEqualTo(Answer.Plain.WAIT);
    }
}
