// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.bill;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.api.price.Amounts;

/** Writes a statement as CSV. */
final class StatementCsv {
    private static final String HEADER =
            "project,workload,node,resource,type,quantity,unit,price_usd,charge_usd,fee_usd,paid_usd";

    /** Spreadsheets evaluate formulas, and convert names such as {@code 007}, {@code 1e5}, {@code mar-1} and {@code true}, even inside quotes. */
    private static final Pattern CONVERTED = Pattern.compile(
            "[^a-z].*|true|false|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?[-./ ]?\\d[-./ \\d]*",
            Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private StatementCsv() {}

    static List<String> rows(String project, List<StatementLine> lines) {
        return Stream.concat(
                        Stream.of(HEADER),
                        lines.stream()
                                .map(line -> String.join(
                                        ",",
                                        name(project),
                                        name(line.workload()),
                                        name(line.node()),
                                        line.meter().word(),
                                        line.adjustment() ? "adjustment" : "usage",
                                        line.units(),
                                        line.meter().unit(),
                                        line.price(),
                                        Amounts.decimal(line.chargeMicros()),
                                        Amounts.decimal(line.feeMicros()),
                                        Amounts.decimal(line.paidMicros()))))
                .toList();
    }

    private static String name(String text) {
        return '"' + (CONVERTED.matcher(text).matches() ? "'" : "") + text.replace("\"", "\"\"") + '"';
    }
}
