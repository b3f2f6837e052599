// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.head.VolumeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Machines come and go, and get other addresses (piraeusdatastore/piraeus-operator#867: nodes stayed offline then). */
@Timeout(400)
@Tag("slow")
class ChangingVotersTest {
    private static void change(LoopbackZone zone, List<Voter> voters, List<Voter> next) {
        zone.publish(voters, next);
        await().atMost(LoopbackZone.PATIENCE)
                .until(() -> zone.ask(new Question.Survey(Map.of()))
                        .voters()
                        .equals(next.stream().map(Voter::node).toList()));
    }

    @Test
    void catalogOutlivesAllItsAddressesAndMostOfItsFounders(@TempDir Path folder) throws Exception {
        String key = VolumeKey.generate();
        try (LoopbackZone zone = new LoopbackZone(folder, 3)) {
            zone.create("early", 1 << 20, 3, key);
            change(zone, zone.voters(1, 2, 3), zone.voters(1, 2));
        }
        try (LoopbackZone zone = new LoopbackZone(folder, 5)) {
            change(zone, zone.voters(1, 2), zone.voters(1, 2, 3));
            zone.stop(1);
            change(zone, zone.voters(1, 2, 3), zone.voters(1, 2, 3, 4));
            change(zone, zone.voters(1, 2, 3, 4), zone.voters(2, 3, 4));
            change(zone, zone.voters(2, 3, 4), zone.voters(2, 3, 4, 5));
            change(zone, zone.voters(2, 3, 4, 5), zone.voters(3, 4, 5));
            zone.stop(2);
            zone.stop(3);

            zone.create("late", 1 << 20, 2, key);

            assertThat(zone.ask(new Question.Survey(Map.of())).volumes())
                    .extracting(VolumeState::id)
                    .containsExactly("early", "late");

            // one that the zone has no more is not heard, whatever its certificate says
            assertThat(zone.ask(new Question.Survey(Map.of("node-4", new Question.Standing("", Host.Use.OPEN)), true))
                            .hosts())
                    .filteredOn(host -> host.name().equals("node-5"))
                    .singleElement()
                    .matches(host -> host.isAway() && host.use() == Host.Use.LEAVING);
        }
    }
}
