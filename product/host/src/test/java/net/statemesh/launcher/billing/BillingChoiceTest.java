// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.launcher.billing.BillingChoice.ZoneChain;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BillingChoiceTest {
    @TempDir
    Path root;

    private static BillingChoice every(int seconds) {
        return new BillingChoice(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Duration.ofSeconds(seconds)));
    }

    private Optional<BillingRecord> plan(Optional<Boolean> enabled, boolean isNew, ZoneChain chain) {
        return new BillingChoice(enabled, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty())
                .plan(new ZoneFolder(root), isNew, chain);
    }

    @Test
    void onlyANewZoneWithItsOwnChainIsBilledByDefault() {
        assertThat(plan(Optional.empty(), true, ZoneChain.OWN))
                .map(BillingRecord::sponsorsProjects)
                .hasValue(true);
        assertThat(plan(Optional.empty(), false, ZoneChain.OWN)).isEmpty();
        assertThat(plan(Optional.empty(), true, ZoneChain.SHARED)).isEmpty();
        assertThat(plan(Optional.empty(), true, ZoneChain.NONE)).isEmpty();
        assertThat(plan(Optional.of(false), true, ZoneChain.OWN)).isEmpty();
    }

    @Test
    void billingNeedsAChainAndAnEscrow() {
        assertThatThrownBy(() -> plan(Optional.of(true), true, ZoneChain.NONE)).hasMessageContaining("needs a chain");
        assertThatThrownBy(() -> plan(Optional.of(true), true, ZoneChain.SHARED))
                .hasMessageContaining("--billing-pot");
        assertThat(root).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12, 35, 2400, 7200})
    void periodLastsAtLeastFifteenSecondsAndDividesAnHour(int seconds) {
        assertThatThrownBy(() -> every(seconds)).hasMessageContainingAll("--billing-period", seconds + "s");
    }

    @Test
    void periodIsChosenOnlyWhenBillingStarts() throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        assertThat(every(15).switches()).containsExactly("--billing-period=15s");
        assertThatThrownBy(() -> every(15).plan(folder, false, ZoneChain.OWN)).hasMessageContaining("without billing");
        every(15).plan(folder, true, ZoneChain.OWN).orElseThrow().save(folder);

        assertThat(plan(Optional.empty(), false, ZoneChain.OWN))
                .map(BillingRecord::periodSeconds)
                .hasValue(15);
        assertThat(every(15).plan(folder, false, ZoneChain.OWN)).isEqualTo(BillingRecord.in(folder));
        assertThatThrownBy(() -> every(30).plan(folder, false, ZoneChain.OWN)).hasMessageContaining("a period of 15s");
    }

    @Test
    void settingsWithoutAPeriodKeepTheDefaultAndTheirDigest() throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        String stored = """
                {"format":1,"database":"","pot":"","sponsorsProjects":true}""";
        PrivateFile.write(BillingRecord.file(folder), stored);

        assertThat(Json.tree(plan(Optional.empty(), false, ZoneChain.OWN).orElseThrow())
                        .toString())
                .isEqualTo(stored);
        assertThatThrownBy(() -> every(15).plan(folder, false, ZoneChain.OWN))
                .hasMessageContaining("the default period");
    }

    @Test
    void billedZoneKeepsItsSettingsAndStaysBilled() throws IOException {
        BillingRecord stored = new BillingRecord(1, "", "", false, null);
        stored.save(new ZoneFolder(root));

        assertThat(plan(Optional.empty(), false, ZoneChain.OWN)).hasValue(stored);
        assertThatThrownBy(() -> plan(Optional.of(false), false, ZoneChain.OWN))
                .hasMessageContaining("may hold deposits");
    }
}
