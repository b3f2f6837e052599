// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.api.node.TrustTier;
import org.junit.jupiter.api.Test;

class JudgeTest {
    private static final long GIB = 1L << 30;
    private static final Capacity OFFER = new Capacity(4000, 8 * GIB, 0, 0);
    private static final Capacity SLICE = new Capacity(50, 0, 0, 0);

    private Assessment node = Assessment.NEW;

    @Test
    void newNodeIsGrantedWhatItProvesAndIsPromotedAfterItsProbation() {
        prove(1, OFFER, 0.8, 1);
        assertThat(node.standing().proven()).isEqualTo(new Capacity(3200, 8 * GIB, 0, 0));
        assertThat(node.tier()).isEqualTo(TrustTier.PROBATION);

        prove(1, OFFER, 0.8, 1);
        assertThat(node.tier()).isEqualTo(TrustTier.MEASURED);
    }

    @Test
    void noiseNeitherDemotesANodeNorLowersItsGrant() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            node = Assessment.NEW;
            prove(2, OFFER, 1, 1);
            for (int challenge = 0; challenge < 100; challenge++) {
                double share = random.nextInt(100) == 0 ? 0 : Math.min(1, random.nextGaussian(1, 0.1));
                prove(1, seed % 2 == 0 ? OFFER : SLICE, share, share);
                assertThat(node.tier()).as("seed %d", seed).isEqualTo(TrustTier.MEASURED);
                assertThat(node.standing().proven()).isEqualTo(OFFER);
            }
        }
    }

    @Test
    void liarIsGrantedNothingUntilItIsFailing() {
        prove(3, OFFER, 1, 0.25);
        assertThat(node.standing().proven()).isEqualTo(Capacity.NONE);
        assertThat(node.standing().failing()).isFalse();

        prove(1, OFFER, 1, 0.25);
        assertThat(node.standing().proven()).isEqualTo(new Capacity(4000, 2 * GIB, 0, 0));
        assertThat(node.standing().failure()).contains("4 of its last 4", "2048 of 8192 MiB");
    }

    @Test
    void throttledNodeRecoversOnlyByProvingItsOfferAtOnce() {
        prove(20, OFFER, 1, 1);
        prove(4, SLICE, 0.2, 1);
        assertThat(node.tier()).isEqualTo(TrustTier.PROBATION);

        prove(20, SLICE, 1, 1);
        assertThat(node.standing().failing()).isTrue();
        assertThat(node.standing().proven().cpuMillis()).isEqualTo(800);

        prove(1, OFFER, 1, 1);
        assertThat(node.standing().failing()).isFalse();
        assertThat(node.standing().proven()).isEqualTo(OFFER);
    }

    @Test
    void lastingSmallShortfallLowersTheGrantWithoutAPenalty() {
        prove(2, OFFER, 1, 1);
        prove(Judge.WINDOW, OFFER, 0.75, 1);

        assertThat(node.standing().proven().cpuMillis()).isEqualTo(3000);
        assertThat(node.tier()).isEqualTo(TrustTier.MEASURED);
    }

    @Test
    void diskAndBandwidthOnlySetTheGrant() {
        prove(Judge.WINDOW, new Capacity(4000, 8 * GIB, 4 * GIB, 4000), 1, 1);
        prove(Judge.WINDOW, OFFER, 1, 1);

        assertThat(node.standing().proven()).isEqualTo(new Capacity(4000, 8 * GIB, GIB, 1000));
        assertThat(node.standing().passRate()).isEqualTo(1);
    }

    private void prove(int times, Capacity asked, double cpu, double memory) {
        Capacity proved = new Capacity(
                Math.round(asked.cpuMillis() * cpu),
                Math.round(asked.memoryBytes() * memory),
                asked.diskBytes() / 4,
                asked.bitsPerSecond() / 4);
        for (int i = 0; i < times; i++) {
            node = new Judge(2).challenged(node, OFFER, new Judge.Evidence(0, asked, proved, 0, ""));
        }
    }
}
