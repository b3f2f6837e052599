// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.statemesh.block.simulator.VolumeWorld.Flaw;
import net.statemesh.simulator.Seeds;
import net.statemesh.simulator.Simulation.Outcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class VolumeWorldTest {
    private static Stream<String> violations(Flaw flaw, int seeds) {
        return LongStream.rangeClosed(1, seeds)
                .boxed()
                .flatMap(seed -> VolumeWorld.run(seed, flaw) instanceof Outcome.Violated(String what)
                        ? Stream.of("seed " + seed + " " + what)
                        : Stream.empty());
    }

    @Test
    void noWriteIsLostNoneGoesBackAndNoTwoHeadsServe() {
        assertThat(violations(Flaw.NONE, Seeds.count(100))).isEmpty();
    }

    @Test
    void seedRepeatsItself() {
        assertThat(VolumeWorld.run(7)).isEqualTo(VolumeWorld.run(7)).isNotEqualTo(VolumeWorld.run(8));
    }

    @Test
    void judgeSeesWhatDisksThatIgnoreSyncsLose() {
        assertThat(violations(Flaw.DISKS_IGNORE_SYNCS, 100)
                        .filter(what -> what.contains("shows write"))
                        .findFirst())
                .isPresent();
    }

    @Test
    void judgeSeesTwoHeadsWhereCopiesDoNotKeepTheirPromise() {
        assertThat(violations(Flaw.PROMISES_END_EARLY, 1_000)
                        .filter(what -> what.contains("two heads"))
                        .findFirst())
                .isPresent();
    }
}
