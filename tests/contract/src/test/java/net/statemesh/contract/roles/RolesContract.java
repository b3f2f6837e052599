// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.statemesh.api.SystemNames;
import net.statemesh.api.billing.BillingNames;
import net.statemesh.api.price.PriceList;
import net.statemesh.contract.engine.ApiClient;
import net.statemesh.contract.engine.AuditedEngine;
import net.statemesh.contract.engine.Call;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Master, router and the owner of a project do what they ever do, while the API server writes down what they ask for. */
@Timeout(600)
abstract class RolesContract {
    abstract AuditedEngine start(Path folder);

    @Test
    void rolesGiveWhatIsUsedAndNothingElse(@TempDir Path folder) {
        try (AuditedEngine engine = start(folder);
                ApiClient admin = engine.admin()) {
            try (PlayedCloud zone = new PlayedCloud(engine, folder)) {
                zone.startRouter();
                new MasterLife(zone, engine::calls).run();
                new CustomerLife(zone).run();
            }
            Set<Call> calls = new HashSet<>(engine.calls());
            // The billing service grants these permissions. A zone without it, like this one, shows no prices or bills.
            calls.removeIf(call -> call.verb().equals("get")
                    && call.namespace().equals(PriceList.NAMESPACE)
                    && Set.of(PriceList.NAME, BillingNames.CONFIG_MAP).contains(call.name()));
            // These base roles cover no deploys on push. `apps delete` looks for a Source anyway, and accepts the
            // refusal.
            calls.removeIf(call -> !call.allowed()
                    && call.user().equals(CustomerLife.NAME)
                    && call.verb().equals("get")
                    && call.resource().equals("sources"));
            calls.addAll(DemandedRights.of(admin, PlayedCloud.MASTER));
            List<Holder> holders = List.of(
                    Holder.of(admin, PlayedCloud.MASTER, List.of(SystemNames.MASTERS_GROUP), calls),
                    Holder.of(admin, PlayedCloud.ROUTER, List.of(SystemNames.INGRESS_GROUP), calls),
                    Holder.of(admin, CustomerLife.NAME, List.of(), calls));
            assertThat(String.join("\n", RoleUse.findings(MasterLife.PLAYED, holders)))
                    .isEmpty();
        }
    }
}
