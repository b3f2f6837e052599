// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Table;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.MachineRelease.Role;
import net.statemesh.join.grant.ReleaseStore;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.pki.ZoneIdentity;

/** The output of {@code zone upgrade --status}. */
final class UpgradePage {
    record Row(String name, String role, String release, String kubernetes, String state, String message) {}

    private UpgradePage() {}

    static void print(Session session, OutputOption output, ControlMachine machine) {
        List<Row> rows = new ArrayList<>();
        new Cluster(machine.kubeconfig(ZoneIdentity.ADMIN.name())).administer(client -> {
            ReleaseStore store = new ReleaseStore(client);
            Map<String, MachineRelease> others = new TreeMap<>();
            client.nodes().list().getItems().stream()
                    .map(node -> node.getMetadata().getName())
                    .forEach(name -> others.put(name, MachineRelease.unknown(name, Role.NODE)));
            store.all().stream()
                    .filter(each -> each.role() == Role.EDGE || others.containsKey(each.name()))
                    .forEach(each -> others.put(each.name(), each));
            Stream.concat(store.controlMachines().stream(), others.values().stream())
                    .map(each -> each.at(Instant.now()))
                    .forEach(each -> rows.add(new Row(
                            each.name(),
                            each.role().name().toLowerCase(Locale.ROOT),
                            each.versions().release(),
                            each.versions().kubernetes(),
                            each.state().name(),
                            each.message())));
        });
        Table table = new Table("NAME", "ROLE", "RELEASE", "KUBERNETES", "STATE", "MESSAGE");
        rows.forEach(row -> table.row(
                row.name(),
                row.role(),
                row.release().isEmpty() ? "earlier" : row.release(),
                row.kubernetes(),
                row.state().toLowerCase(Locale.ROOT),
                row.message()));
        session.console()
                .result(
                        output.format().isDocument()
                                ? Documents.render(output.format(), Map.of("items", rows))
                                : String.join("\n", table.lines(Table.MAX_COLUMNS)));
    }
}
