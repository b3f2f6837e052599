// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.cli.Session;
import net.statemesh.cli.chain.RegistryOption;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.output.Sizes;
import net.statemesh.directory.Capacity;
import net.statemesh.directory.ZoneRegistry;
import net.statemesh.directory.ZoneReport;
import net.statemesh.directory.ZoneView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code regions list}. */
@Command(mixinStandardHelpOptions = true)
final class ListRegions implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final RegistryOption chain = new RegistryOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    private record Region(String name, List<ZoneView> zones) {
        String status() {
            return zones.stream()
                    .map(ZoneView::status)
                    .min(Comparator.naturalOrder())
                    .orElse(ZoneView.Status.PLANNED)
                    .toString();
        }

        Stream<Capacity> capacities() {
            return zones.stream().flatMap(zone -> zone.report().stream()).map(ZoneReport::capacity);
        }

        Capacity.Size free() {
            return capacities().map(Capacity::free).reduce(Capacity.Size.ZERO, Capacity.Size::plus);
        }

        JsonNode document() {
            ObjectNode document =
                    JsonNodeFactory.instance.objectNode().put("name", name).put("status", status());
            zones.stream().map(ZoneListing::document).forEach(document.putArray("zones")::add);
            return document;
        }
    }

    ListRegions(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ZoneRegistry registry = chain.read(session);
        List<ZoneView> zones = ZoneListing.survey(registry.entries().stream()
                .filter(zone -> !zone.region().isEmpty())
                .toList());
        List<Region> regions = registry.regions().stream()
                .map(region -> new Region(
                        region.name(),
                        zones.stream()
                                .filter(zone -> zone.entry().region().equals(region.name()))
                                .toList()))
                .toList();
        new Listing<Region>(
                        List.of(
                                Column.of("REGION", Region::name),
                                Column.of("STATUS", Region::status),
                                Column.of("LIVE", region -> region.capacities().count() + "/" + region.zones.size()),
                                Column.of("FREE CPU", region -> ZoneListing.cores(region.free())),
                                Column.of(
                                        "FREE MEMORY",
                                        region -> Sizes.binary(region.free().memoryBytes())),
                                Column.of(
                                        "ZONES",
                                        region -> region.zones.stream()
                                                .map(ZoneView::name)
                                                .collect(Collectors.joining(",")))),
                        Region::name,
                        Region::document)
                .print(
                        regions,
                        output.format(),
                        session.console(),
                        "The chain has no regions. To try one on this machine: statemesh up --zones 2");
        ZoneListing.warn(session.console(), zones);
        return 0;
    }
}
