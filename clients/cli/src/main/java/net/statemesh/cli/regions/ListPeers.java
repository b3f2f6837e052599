// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import net.statemesh.api.SystemNames;
import net.statemesh.api.region.RegionNames;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code peers list}. Only administrators see the allowed zones. */
@Command(mixinStandardHelpOptions = true)
final class ListPeers implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ProjectOption project = new ProjectOption();

    @Mixin
    private final ZoneOption zone = new ZoneOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    record Row(String peer, String state, String reason, boolean sharesDomain, int relayMegabits) {}

    ListPeers(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws IOException {
        List<Row> rows = new ArrayList<>();
        try (ApiClient api = zone.apply(session).api()) {
            String home = ZoneMembership.read(api).zone();
            List<JsonNode> maps = new ArrayList<>(api.listIfAllowed("/api/v1/namespaces/" + SystemNames.NAMESPACE
                    + "/configmaps?fieldSelector=" + ApiPaths.encode("metadata.name=" + RegionNames.PEERS)));
            api.find(ZoneMembership.peersPath(project.name(session))).ifPresent(maps::add);
            for (JsonNode map : maps) {
                JsonNode statuses = Json.standard()
                        .readTree(map.at("/metadata/annotations")
                                .path(RegionNames.PEER_STATUS)
                                .asText("{}"));
                map.path("data")
                        .fieldNames()
                        .forEachRemaining(key -> rows.add(new Row(
                                key.replace('.', '/'),
                                statuses.path(key)
                                        .path("state")
                                        .asText("waiting")
                                        .toLowerCase(Locale.ROOT),
                                statuses.path(key)
                                        .path("reason")
                                        .asText("the region service has not accepted this entry yet"),
                                map.path("data").path(key).asText().equals(RegionNames.SHARE_DOMAIN),
                                RegionNames.relayMegabits(map.at("/metadata/annotations")
                                        .path(RegionNames.RELAY_PREFIX + key)
                                        .asText()))));
            }
            new Listing<Row>(
                            List.of(
                                    Column.of("PEER", Row::peer),
                                    Column.of("STATE", Row::state),
                                    Column.of("DOMAIN", row -> row.sharesDomain ? "shared" : "-"),
                                    Column.of(
                                            "RELAY",
                                            row -> row.relayMegabits == 0 ? "-" : row.relayMegabits + " Mbit/s"),
                                    Column.of("REASON", Row::reason)),
                            Row::peer,
                            Json::tree)
                    .print(
                            rows,
                            output.format() == Format.TABLE ? Format.WIDE : output.format(),
                            session.console(),
                            home + "/" + project.name(session)
                                    + " allows no peers. Next: statemesh peers allow ZONE/PROJECT");
        }
        return 0;
    }
}
