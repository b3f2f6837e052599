// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertRulesTest {
    @Test
    void defaultDelayLeavesTheShippedRulesUnchanged() throws IOException {
        assertThat(AlertRules.text(AlertTiming.DEFAULT)).isEqualTo(AlertRules.text());
    }

    @ParameterizedTest
    @CsvSource({"10, 30s 6s 10s 10s 1h 10m, 3s, 1s, 10s", "600, 600s 400s 600s 600s 1h 10m, 10s, 5s, 30s"})
    void delayOfTheZoneSetsTheWaitsOfFailuresOnly(
            int delay, String pending, String evaluation, String groupWait, String groupInterval) throws IOException {
        AlertTiming timing = new AlertTiming(delay);

        assertThat(Pattern.compile(" for: (\\w+)")
                        .matcher(AlertRules.text(timing))
                        .results()
                        .map(found -> found.group(1)))
                .containsExactly(pending.split(" "));
        assertThat(new AlertRules("z", "a", 1).configuration(timing))
                .contains("scrape_interval: 10s", "evaluation_interval: " + evaluation);
        assertThat(AlertmanagerConfig.of(new AlertReceiver("1", "https://example.test", "", null), timing))
                .contains("\n  group_wait: " + groupWait + "\n  group_interval: " + groupInterval + "\n");
    }

    @Test
    void everyAlertLinksToItsRunbookEntryAndHasATestCase() throws IOException {
        List<String> names = new ArrayList<>(List.of(Notification.test(Map.of()).name()));
        for (String rule :
                Stream.of(AlertRules.text().split("- alert: ")).skip(1).toList()) {
            String name = rule.lines().findFirst().orElseThrow();
            names.add(name);
            assertThat(rule).contains("runbook_url: " + Notification.RUNBOOK + name.toLowerCase(Locale.ROOT) + "\n");
            assertThat(cases()).contains(name);
        }
        Path root = Path.of(System.getProperty("statemesh.root"));
        assertThat(Files.readAllLines(root.resolve("docs/operate/runbook.md")))
                .filteredOn(line -> line.startsWith("## "))
                .map(line -> line.substring(3))
                .containsExactlyInAnyOrderElementsOf(names);
        assertThat(root.resolve("product/packages/deb")).content().contains("runbook");
    }

    private static String cases() throws IOException {
        try (InputStream in = AlertRulesTest.class.getResourceAsStream("rule-cases.yml")) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
