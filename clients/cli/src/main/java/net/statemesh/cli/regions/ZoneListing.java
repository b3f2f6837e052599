// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.regions;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import net.statemesh.api.price.Meter;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.Sizes;
import net.statemesh.directory.Capacity;
import net.statemesh.directory.Directory;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.directory.ZoneReport;
import net.statemesh.directory.ZoneView;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;

/** The zones of the directory as a table and as documents. */
final class ZoneListing {
    static final Listing<ZoneView> ZONES = new Listing<>(
            List.of(
                    Column.of("ZONE", ZoneView::name),
                    Column.of("STATUS", zone -> zone.status().toString()),
                    Column.of("HEALTHY", zone -> cell(zone, _ -> zone.isHealthy() ? "yes" : "no")),
                    Column.of(
                            "NODES",
                            zone -> cell(
                                    zone,
                                    report -> report.capacity().availableNodes() + "/"
                                            + report.capacity().nodes())),
                    Column.of(
                            "FREE CPU",
                            zone -> cell(zone, report -> cores(report.capacity().free()))),
                    Column.of(
                            "FREE MEMORY",
                            zone -> cell(
                                    zone,
                                    report -> Sizes.binary(
                                            report.capacity().free().memoryBytes()))),
                    Column.of("CPU-HOUR", zone -> price(zone, Meter.CPU)),
                    Column.of("GIB-HOUR", zone -> price(zone, Meter.MEMORY)),
                    Column.wide(
                            "PEERS",
                            zone -> cell(
                                    zone, report -> report.peers().isEmpty() ? "-" : String.join(",", report.peers()))),
                    Column.wide(
                            "RANGE",
                            zone -> zone.entry().ranges().stream()
                                    .findFirst()
                                    .map(Ipv4Range::toString)
                                    .orElse("-"))),
            ZoneView::name,
            ZoneListing::document);

    private ZoneListing() {}

    static List<ZoneView> survey(List<ZoneEntry> zones) {
        return Directory.survey(zones, InstantSource.system(), Directory.TIMEOUT);
    }

    static void warn(Console console, List<ZoneView> zones) {
        zones.stream()
                .filter(zone -> !zone.problem().isEmpty())
                .forEach(zone -> console.progress("  ! Zone " + zone.name() + " is "
                        + (zone.report().isPresent() ? "unhealthy" : zone.status()) + ": " + zone.problem() + "."));
    }

    static String cores(Capacity.Size size) {
        return BigDecimal.valueOf(size.cpuMillis(), 3).stripTrailingZeros().toPlainString();
    }

    static ObjectNode document(ZoneView zone) {
        ObjectNode document = Json.object()
                .put("name", zone.name())
                .put("region", zone.entry().region())
                .put("status", zone.status().toString())
                .put("healthy", zone.isHealthy())
                .put("problem", zone.problem());
        zone.entry().ranges().stream().map(Ipv4Range::toString).forEach(document.putArray("ranges")::add);
        zone.report().ifPresent(report -> {
            document.set("capacity", Json.<ObjectNode>tree(report.capacity()).without("largestFree"));
            report.peers().forEach(document.putArray("peers")::add);
            ObjectNode prices = document.putObject("prices");
            report.priceList().nanos().keySet().stream()
                    .sorted()
                    .forEach(
                            meter -> prices.put(meter.word(), report.priceList().dollars(meter)));
        });
        return document;
    }

    private static String price(ZoneView zone, Meter meter) {
        return cell(
                zone,
                report -> report.prices().isEmpty()
                        ? "unbilled"
                        : "$" + report.priceList().dollars(meter));
    }

    private static String cell(ZoneView zone, Function<ZoneReport, String> text) {
        return zone.report().map(text).orElse("-");
    }
}
