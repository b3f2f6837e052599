// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.output.Table;

/** Draws the history of an application as one line of bars for each series. A step without a sample stays blank. */
final class MetricsChart {
    private static final String BARS = "▁▂▃▄▅▆▇█";

    private MetricsChart() {}

    static List<String> lines(JsonNode history) {
        DoubleFunction<String> rate = value -> String.format(Locale.ROOT, "%.2f/s", value);
        return new Table("METRIC", "NOW", "PEAK", "HISTORY")
                .row(row("CPU", history, "cpuCores", cores -> Math.round(cores * 1000) + "m"))
                .row(row("Memory", history, "memoryBytes", bytes -> Sizes.binary((long) bytes)))
                .row(row("Requests", history, "requestsPerSecond", rate))
                .row(row("Errors", history, "errorsPerSecond", rate))
                .lines(Table.MAX_COLUMNS);
    }

    private static String[] row(String title, JsonNode history, String series, DoubleFunction<String> format) {
        Map<Long, Double> points = new HashMap<>();
        history.path(series)
                .forEach(point -> points.put(
                        point.path(0).asLong(), Math.max(0, point.path(1).asDouble())));
        if (points.isEmpty()) {
            return new String[] {title, "-", "-", "no samples"};
        }
        double peak = Collections.max(points.values());
        long to = history.path("to").asLong();
        StringBuilder bars = new StringBuilder();
        for (long time = history.path("from").asLong();
                time <= to;
                time += history.path("stepSeconds").asLong(1)) {
            Double value = points.get(time);
            bars.append(
                    value == null
                            ? ' '
                            : BARS.charAt(peak == 0 ? 0 : (int) Math.ceil(value / peak * (BARS.length() - 1))));
        }
        return new String[] {
            title, points.containsKey(to) ? format.apply(points.get(to)) : "-", format.apply(peak), bars.toString()
        };
    }
}
