// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import net.statemesh.cli.billing.ProjectFunds;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The project costs 1,000 micro-dollars per hour, and so needs 2,000. */
class PayerChangesTest {
    private final ObjectNode account = Json.object()
            .put("project", "shop")
            .put("state", "Funded")
            .put("wallet", "0xold")
            .put("periodSeconds", 3600)
            .put("hourlyMicros", 1000);
    private final ProjectFunds funds = new ProjectFunds(account);

    private static ObjectNode wallet(long freeMicros, long limitMicros) {
        return Json.object()
                .put("wallet", "0xnew")
                .put("availableMicros", 1_000_000)
                .put("freeMicros", freeMicros)
                .put("hourlyMicros", 500)
                .put("limitMicros", limitMicros);
    }

    @ParameterizedTest
    @CsvSource({"1999, 1500, has enough funds", "2000, 1499, hourly limit is raised"})
    void aWalletThatCannotPayStopsTheProject(long free, long limit, String until) {
        assertThat(PayerChanges.linkPlan(funds, wallet(free, limit)).stops())
                .singleElement()
                .asString()
                .contains("will be paused", until);
    }

    @Test
    void aFundedWalletReplacesThePayerAndStopsNothing() {
        OperationPlan plan = PayerChanges.linkPlan(funds, wallet(2000, 1500));

        assertThat(plan.stops()).isEmpty();
        assertThat(plan.changes()).contains("The link of the wallet 0xold ends.");
        assertThat(plan.costs()).contains("The wallet 0xold still pays for the time until now.");
    }

    @Test
    void theEffectsDoNotChangeWithTheBalance() {
        assertThat(PayerChanges.linkPlan(funds, wallet(1, 1500)).effects())
                .isEqualTo(PayerChanges.linkPlan(funds, wallet(2, 1500)).effects());
    }

    @Test
    void unlinkingPausesAProjectUnlessTheZonePaysForIt() {
        assertThat(PayerChanges.unlinkPlan(funds).stops()).hasSize(1);

        account.put("sponsorable", true);
        assertThat(PayerChanges.unlinkPlan(funds).stops()).isEmpty();

        account.put("sponsored", true);
        assertThat(PayerChanges.unlinkPlan(funds).effects()).isEmpty();
    }
}
