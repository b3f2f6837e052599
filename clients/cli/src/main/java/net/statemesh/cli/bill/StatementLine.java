// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.Prices;
import net.statemesh.machine.Json;

/** A line of a statement, as the billing API returns it. */
record StatementLine(
        String workload,
        Meter meter,
        String node,
        String nodeKey,
        long priceNanos,
        boolean adjustment,
        long quantity,
        long chargeMicros,
        long feeMicros,
        long paidMicros) {
    static List<StatementLine> in(JsonNode statement) {
        return List.of(Json.tolerant().convertValue(statement.path("lines"), StatementLine[].class));
    }

    /** Adds up the lines that have the same key, in the order of their first appearance. */
    static List<StatementLine> summed(List<StatementLine> lines, Function<StatementLine, List<?>> key) {
        return List.copyOf(lines.stream()
                .collect(Collectors.toMap(key, line -> line, StatementLine::plus, LinkedHashMap::new))
                .values());
    }

    private StatementLine plus(StatementLine other) {
        return new StatementLine(
                workload,
                meter,
                node,
                nodeKey,
                priceNanos,
                adjustment,
                quantity + other.quantity,
                chargeMicros + other.chargeMicros,
                feeMicros + other.feeMicros,
                paidMicros + other.paidMicros);
    }

    String price() {
        return new Prices(Map.of(meter, priceNanos)).dollars(meter);
    }

    String units() {
        return meter.units(quantity).toPlainString();
    }
}
