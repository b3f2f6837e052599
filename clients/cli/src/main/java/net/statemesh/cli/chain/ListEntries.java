// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.client.ChainState;
import net.statemesh.contracts.RegistryEntry;
import net.statemesh.contracts.RegistryEntry.Kind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code chain regions list} and {@code chain zones list}. */
@Command(mixinStandardHelpOptions = true)
final class ListEntries implements Callable<Integer> {
    private final Session session;
    private final Kind kind;

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    ListEntries(Session session, Kind kind) {
        this.session = session;
        this.kind = kind;
    }

    @Override
    public Integer call() {
        List<Column<RegistryEntry>> columns = new ArrayList<>(List.of(
                Column.of("NAME", RegistryEntry::name),
                Column.of("STATUS", ListEntries::status),
                Column.of("OWNER", entry -> entry.owner().toString()),
                Column.of("RANGES", entry -> cell(String.join(",", ranges(entry)))),
                Column.wide("ENDPOINTS", entry -> cell(String.join(",", entry.endpoints())))));
        if (kind == Kind.ZONE) {
            columns.add(1, Column.of("REGION", entry -> cell(entry.region())));
        }
        List<RegistryEntry> entries = ChainState.at(chain.client(session))
                .requireRegistry()
                .registry()
                .entries(kind);
        new Listing<>(columns, RegistryEntry::name, ListEntries::document)
                .print(entries, output.format(), session.console(), "The registry has no " + noun(kind) + "s.");
        return 0;
    }

    static String noun(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    static String status(RegistryEntry entry) {
        return entry.isLive() ? "live" : "planned";
    }

    static ObjectNode document(RegistryEntry entry) {
        ObjectNode document = JsonNodeFactory.instance.objectNode().put("name", entry.name());
        if (!entry.region().isEmpty()) {
            document.put("region", entry.region());
        }
        document.put("status", status(entry)).put("owner", entry.owner().toString());
        entry.endpoints().forEach(document.putArray("endpoints")::add);
        ranges(entry).forEach(document.putArray("ranges")::add);
        return document;
    }

    private static List<String> ranges(RegistryEntry entry) {
        return entry.ranges().stream().map(AddressRanges::text).toList();
    }

    private static String cell(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
