// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryAccount;
import net.statemesh.cli.chain.RegistryOption;
import net.statemesh.cli.output.Table;
import net.statemesh.directory.Registration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code regions apply}. */
@Command(
        mixinStandardHelpOptions = true,
        description =
                "It adds what is missing in one transaction. It never removes a zone, changes its range, or sets it back to planned.")
final class ApplyRegions implements Callable<Integer> {
    private final Session session;

    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "YAML list of zones with the fields region, zone, status and range.")
    private Path file = Path.of("");

    @Option(names = "--dry-run", description = "Check the file and print the ranges, without changing the chain.")
    private boolean dryRun;

    @Mixin
    private final RegistryOption chain = new RegistryOption();

    @Mixin
    private final RegistryAccount.KeyOption key = new RegistryAccount.KeyOption();

    ApplyRegions(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        List<ZoneTable.Row> rows = ZoneTable.read(file);
        RegistryAccount account = key.open(session, chain.client(session));
        Registration registration = account.begin();
        Table table = new Table("REGION", "ZONE", "RANGE");
        // Named ranges come first, so that an allocated one does not take their place.
        rows.stream()
                .sorted(Comparator.comparing(row -> row.range().isEmpty()))
                .forEachOrdered(row -> table.row(
                        row.region(),
                        row.zone(),
                        registration
                                .addZone(row.region(), row.zone(), row.live(), row.range(), List.of())
                                .toString()));
        if (dryRun) {
            account.check(registration.calls());
        } else {
            account.send(registration.calls());
        }
        table.lines(Table.MAX_COLUMNS).forEach(session.console()::result);
        return 0;
    }
}
