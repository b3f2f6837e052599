// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.BillingObjects;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ZoneFolder;

/** Applies the billing options of {@code zone create}. */
record ControlBilling(BillingChoice choice, MachineSetup setup) {
    /** @param changes the zone settings that the same command changes */
    void apply(ControlMachine machine, Map<String, String> changes) throws IOException {
        ZoneFolder folder = machine.folder();
        Optional<BillingRecord> planned = choice.plan(folder, !ControlMachine.isIn(folder), chain(machine, changes));
        if (planned.isPresent()) {
            if (machine.record().phase() == ControlRecord.Phase.ESTABLISHED && !BillingRecord.isIn(folder)) {
                requireUnbilled(machine);
            }
            choice.apply(
                    folder,
                    planned.get(),
                    setup.mayInstall(),
                    line -> setup.plane().progress().doing("packages", line));
            if (ControlMachine.isIn(folder) && planned.get().database().isEmpty()) {
                setup.prepareLedgerReplication();
            }
        }
    }

    private static BillingChoice.ZoneChain chain(ControlMachine machine, Map<String, String> changes) {
        if (changes.getOrDefault("chain", machine.settings().chain()).isEmpty()) {
            return BillingChoice.ZoneChain.NONE;
        }
        return !changes.containsKey("chain")
                        && (machine.record().ownChain()
                                || Files.exists(machine.folder().accountKey()))
                ? BillingChoice.ZoneChain.OWN
                : BillingChoice.ZoneChain.SHARED;
    }

    /** Two ledgers would each collect a part of the zone's usage. */
    private static void requireUnbilled(ControlMachine machine) {
        try (KubernetesClient administrator = machine.administrator()) {
            Optional<String> other = BillingObjects.installedUrl(administrator);
            if (other.isPresent()) {
                throw new StateMeshException(
                        BillingErrors.INVALID,
                        "another control machine already runs billing, at " + other.get() + ".",
                        List.of("nothing was changed"),
                        List.of("run the command on that machine, or leave out --billing"));
            }
        }
    }
}
