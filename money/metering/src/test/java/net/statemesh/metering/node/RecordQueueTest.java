// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Evidence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordQueueTest {
    @Test
    void theNewestRecordsSurviveARestartAndAClockThatWasSetBack(@TempDir Path folder) throws IOException {
        for (long millis : List.of(500L, 100L, 100L)) {
            RecordQueue queue = new RecordQueue(folder, 2);
            queue.add(Evidence.of("node", queue.nextSequence(millis), List.of(new Claim("uid", 0, 1, 0, 0, 0))));
        }

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("501", "502");
        assertThat(new String(new RecordQueue(folder, 2).after(501), StandardCharsets.UTF_8))
                .hasLineCount(1)
                .contains("\"sequence\":502");
    }
}
