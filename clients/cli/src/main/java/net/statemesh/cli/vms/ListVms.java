// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vms;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.store.ProjectVms;
import net.statemesh.cli.store.VmView;
import picocli.CommandLine.Mixin;

/** {@code vms list}. */
final class ListVms extends VmVerb {
    @Mixin
    private final OutputOption output = new OutputOption();

    ListVms(Session session) {
        super(session);
    }

    @Override
    int run(ProjectVms machines, Console console) {
        Instant now = Instant.now();
        List<Column<VmView>> columns = List.of(
                Column.of("NAME", VmView::name),
                Column.of("PHASE", VmView::phase),
                Column.of("CPUS", machine -> machine.spec().cpus().toString()),
                Column.of("MEMORY", machine -> machine.spec().memory().toString()),
                Column.of(
                        "DISKS",
                        machine -> machine.spec().disks().stream()
                                .map(disk -> disk.size().toString())
                                .collect(Collectors.joining(","))),
                Column.of("MODE", VmView::accelerator),
                Column.of("NODE", machine -> Objects.toString(machine.status().node(), "-")),
                Column.of("AGE", machine -> Ages.ofObject(machine.document(), now)),
                Column.of("REASON", machine -> Objects.toString(machine.status().reason(), "-")),
                Column.wide("URLS", machine -> String.join(",", machine.status().urls())));
        new Listing<>(columns, VmView::name, VmView::document)
                .print(
                        machines.all(),
                        output.format(),
                        console,
                        "No virtual machines. Next: statemesh vms create demo --image tiny");
        return 0;
    }
}
