// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.regions.KnownZones.Known;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code zones list}. */
@Command(mixinStandardHelpOptions = true)
final class ListZones implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final OutputOption output = new OutputOption();

    ListZones(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        new Listing<Known>(
                        List.of(
                                Column.of("CURRENT", zone -> zone.current() ? "*" : ""),
                                Column.of("ZONE", Known::name),
                                Column.of("USER", Known::user),
                                Column.of("CREDENTIALS", zone -> zone.folder().toString())),
                        Known::name,
                        zone -> JsonNodeFactory.instance
                                .objectNode()
                                .put("name", zone.name())
                                .put("user", zone.user())
                                .put("folder", zone.folder().toString())
                                .put("current", zone.current()))
                .print(
                        new KnownZones(session).all(),
                        output.format(),
                        session.console(),
                        "You have no zone yet. Next: statemesh login, or statemesh up");
        return 0;
    }
}
