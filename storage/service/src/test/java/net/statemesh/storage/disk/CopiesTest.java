// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.copy.Answer;
import net.statemesh.block.copy.Call;
import net.statemesh.block.copy.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopiesTest {
    private static final VolumeState VOLUME = new VolumeState(
            "volume",
            1,
            1 << 20,
            "",
            false,
            0,
            new VolumeState.Term(3, "primary", 1, 0, 0),
            new VolumeState.Copies(1, false, List.of("here"), List.of(), Map.of()),
            new VolumeState.Snapshots(0, List.of()),
            "");

    @Test
    void onlyThePrimaryCanReleaseALease(@TempDir Path folder) throws IOException {
        try (Copies copies = new Copies(folder.resolve("copies"), 0, () -> {})) {
            copies.keep(List.of(VOLUME));

            for (long epoch = -2; epoch <= 3; epoch++) {
                assertThat(release(copies, "other", epoch))
                        .as("epoch %d", epoch)
                        .containsExactly(Answer.Plain.FENCED);
            }
            assertThat(release(copies, "primary", -1)).containsExactly(Answer.Plain.FENCED);
            assertThat(release(copies, "primary", 3)).containsExactly(Answer.Plain.DONE);
        }
    }

    /** A release does not need the disk, so it is answered on the calling thread. */
    private static List<Answer> release(Copies copies, String peer, long epoch) {
        List<Answer> answers = new ArrayList<>();
        copies.open(peer, VOLUME.id()).accept(new Call(1, epoch, 1, new Request.Release()), answers::add);
        return answers;
    }
}
