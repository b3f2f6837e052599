// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.checks.AddressCheck;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.validator.genesis.ElectionRules;

/**
 * Creates a zone on its first control machine. On an existing control machine, it restarts what is missing and applies changed settings.
 *
 * @param range empty for the default, or for the range of the existing zone
 * @param machineName empty for the host name, or for the name of the existing machine
 * @param changes the settings that were given, by their keys in the zone's ConfigMap; a new zone without the key {@code chain} gets its own
 * @param electionRules those of the zone's own chain; empty for strict ones, or for those of the existing chain
 */
public record ZoneCreation(
        String name,
        String domain,
        String address,
        boolean behindNat,
        Optional<String> machineName,
        Optional<ZoneAddresses> range,
        Map<String, String> changes,
        Optional<ElectionRules> electionRules) {
    private static final int HTTPS_PORT = 443;
    private static final int HTTP_PORT = 80;
    private static final String UDP_PORTS = "20000-20099";
    private static final String TCP_PORTS = "22000-22099";

    public ControlMachine run(ZoneFolder folder, MachineSetup setup, BillingChoice billing) throws IOException {
        ControlMachine machine;
        if (ControlMachine.isIn(folder)) {
            machine = ControlMachine.read(folder);
            machine.requireFinishedOr(ControlRecord.Phase.CREATING);
            requireSame(machine);
            setup.checkPorts(
                    new ControlMachine(
                            folder, machine.record().withSettings(SettingChanges.apply(machine.settings(), changes))),
                    setup.plane().components(machine));
            new ControlBilling(billing, setup).apply(machine, changes);
        } else {
            ControlMachine planned = new ControlMachine(folder, plan());
            setup.check(planned);
            new ControlBilling(billing, setup).apply(planned, changes);
            machine = planned.save(setup.install(planned, Optional.empty()));
        }
        if (machine.record().ownChain()) {
            new OwnChain(folder)
                    .foundIfAbsent(
                            name,
                            electionRules.orElse(ElectionRules.STRICT),
                            setup.plane().clock().instant());
        }
        setup.plane().startApi(machine);
        return setup.plane().startZone(machine, settings -> SettingChanges.apply(settings, changes));
    }

    public ZoneCreation withChain(String url) {
        Map<String, String> all = new LinkedHashMap<>(changes);
        all.put("chain", url);
        return new ZoneCreation(name, domain, address, behindNat, machineName, range, all, electionRules);
    }

    public ZoneCreation withRange(ZoneAddresses chosen) {
        return new ZoneCreation(
                name, domain, address, behindNat, machineName, Optional.of(chosen), changes, electionRules);
    }

    /** Throws if {@link #run} would refuse this machine or these options. It changes nothing. */
    public void check(ZoneFolder folder, MachineSetup setup, BillingChoice billing) throws IOException {
        if (ControlMachine.isIn(folder)) {
            ControlMachine machine = ControlMachine.read(folder);
            machine.requireFinishedOr(ControlRecord.Phase.CREATING);
            requireSame(machine);
            SettingChanges.apply(machine.settings(), changes);
        } else {
            setup.check(new ControlMachine(folder, plan()));
        }
        if (changes.containsKey("chain")) {
            billing.plan(folder, !ControlMachine.isIn(folder), BillingChoice.ZoneChain.SHARED);
        }
    }

    ControlRecord plan() throws IOException {
        ZoneAddresses addresses = range.orElse(ZoneAddresses.DEFAULT);
        AddressCheck.requireUsable(address, addresses.range());
        ControlMember self =
                ControlMember.numbered(machineName.orElse(ControlMachine.hostName()), 1, address, addresses);
        ZoneSettings defaults = SettingChanges.validated(() -> new ZoneSettings(
                name,
                domain,
                HTTPS_PORT,
                HTTP_PORT,
                address + ":" + ControlMachine.REGISTRY_PORT,
                "",
                self.chainUrl(),
                EdgeSettings.from(Map.of("addresses", address, "udpPorts", UDP_PORTS, "tcpPorts", TCP_PORTS))));
        Map<String, String> chosen = new LinkedHashMap<>(changes);
        chosen.putIfAbsent(ZoneSettings.REFUSE_VULNERABLE_RUNTIMES, "true");
        return new ControlRecord(
                ControlRecord.FORMAT,
                ControlRecord.Phase.CREATING,
                self,
                behindNat,
                SettingChanges.apply(defaults, chosen),
                addresses.toString(),
                !changes.containsKey("chain"),
                "",
                List.of());
    }

    private void requireSame(ControlMachine machine) {
        machine.requireUnchanged("--name", name, machine.settings().name());
        machine.requireUnchanged("--domain", domain, machine.settings().domain());
        machine.requireUnchanged("--address", address, machine.address());
        machineName.ifPresent(given -> machine.requireUnchanged("--machine", given, machine.name()));
        range.ifPresent(given -> machine.requireUnchanged(
                "--range", given.toString(), machine.record().range()));
        OwnChain chain = new OwnChain(machine.folder());
        if (electionRules.isPresent() && !machine.record().ownChain() && !chain.exists()) {
            throw new StateMeshException(
                    ClusterErrors.BAD_OPTION,
                    "--election-rules does not apply to this zone, which has no chain of its own.",
                    "leave out --election-rules");
        }
        electionRules.ifPresent(chain::requireRules);
    }
}
