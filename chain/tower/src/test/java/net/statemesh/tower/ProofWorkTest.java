// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import net.statemesh.contracts.TowerTask;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.HashedForm;
import net.statemesh.vdf.Statement;
import net.statemesh.vdf.Verifier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProofWorkTest {
    private static final Discriminant DISCRIMINANT = Discriminant.fromSeed(new byte[] {1}, 512);
    private static final TowerTask TASK = task(3, 1);

    @TempDir
    Path folder;

    private int steps;

    private static TowerTask task(long height, long tip) {
        HashedForm input = HashedForm.of(DISCRIMINANT, Word.of(tip).toBytes());
        return new TowerTask(
                height,
                Word.of(tip),
                input.candidate(),
                new Statement(DISCRIMINANT, input.form(), 10_000, new byte[20]));
    }

    /** As a service that starts anew, and is stopped after so many steps. */
    private byte[] work(TowerTask task, int most) throws IOException {
        steps = 0;
        try (TowerFolder opened = TowerFolder.open(folder)) {
            return new ProofWork(opened, task, () -> steps++ < most).proof();
        }
    }

    @Test
    void workGoesOnWhereItWasStoppedAndIsNeverDoneTwice() throws IOException {
        work(task(2, 7), 100);
        int whole = steps;
        assertThatThrownBy(() -> work(TASK, 8)).isInstanceOf(CancellationException.class);

        byte[] proof = work(TASK, whole - 7);

        assertThat(work(TASK, 0)).isEqualTo(proof);
        assertThat(work(task(2, 7), 0)).isNotEqualTo(proof);
        assertThat(folder.resolve("checkpoint")).doesNotExist();
    }

    @Test
    void filesThatAreCutEmptyOrChangedCostNothingButTime() throws IOException {
        byte[] proof = work(TASK, 100);
        byte[] whole = Files.readAllBytes(folder.resolve("proofs"));
        byte[] changed = whole.clone();
        changed[changed.length - 5] ^= 1;
        for (byte[] damaged : List.of(
                new byte[0],
                new byte[whole.length],
                Arrays.copyOf(whole, 5),
                Arrays.copyOf(whole, whole.length - 9),
                changed)) {
            Files.write(folder.resolve("proofs"), damaged);
            Files.write(folder.resolve("checkpoint"), damaged);

            assertThat(work(TASK, 100)).isEqualTo(proof);
            assertThat(folder.resolve("proofs")).hasBinaryContent(whole);
        }
    }

    @Test
    void whatWasKeptForAnotherTipIsNotHandedIn() throws IOException {
        work(task(3, 2), 100);
        assertThatThrownBy(() -> work(task(3, 3), 4)).isInstanceOf(CancellationException.class);

        assertThat(new Verifier(DISCRIMINANT).verify(TASK.statement(), work(TASK, 100)))
                .isTrue();
    }

    @Test
    void diskThatFailsStopsNoTower() throws IOException {
        TowerFolder failing = TowerFolder.open(folder);
        failing.close();

        assertThat(new ProofWork(failing, TASK, () -> true).proof()).isEqualTo(work(TASK, 100));
    }

    @Test
    void folderIsForOneServiceOfThisVersionAndIsRidOfDrafts() throws IOException {
        Path draft = Files.createFile(folder.resolve("." + UUID.randomUUID() + ".tmp"));
        try (TowerFolder _ = TowerFolder.open(folder)) {
            assertThat(draft).doesNotExist();
            assertThatThrownBy(() -> TowerFolder.open(folder))
                    .extracting("evidence")
                    .asString()
                    .contains("another Tower Service");
        }
        Files.writeString(folder.resolve("proofs"), "StateMesh tower 2\n");

        assertThatThrownBy(() -> TowerFolder.open(folder))
                .extracting("evidence")
                .asString()
                .contains("a later version");
        assertThat(folder.resolve("proofs")).hasContent("StateMesh tower 2\n");
    }
}
