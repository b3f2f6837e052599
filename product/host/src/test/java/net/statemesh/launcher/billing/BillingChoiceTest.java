// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.launcher.billing.BillingChoice.ZoneChain;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BillingChoiceTest {
    @TempDir
    Path root;

    private Optional<BillingRecord> plan(Optional<Boolean> enabled, boolean isNew, ZoneChain chain) {
        return new BillingChoice(enabled, Optional.empty(), Optional.empty(), Optional.empty())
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

    @Test
    void billedZoneKeepsItsSettingsAndStaysBilled() throws IOException {
        BillingRecord stored = new BillingRecord(1, "", "", false);
        stored.save(new ZoneFolder(root));

        assertThat(plan(Optional.empty(), false, ZoneChain.OWN)).hasValue(stored);
        assertThatThrownBy(() -> plan(Optional.of(false), false, ZoneChain.OWN))
                .hasMessageContaining("may hold deposits");
    }
}
