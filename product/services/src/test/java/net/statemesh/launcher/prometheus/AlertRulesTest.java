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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AlertRulesTest {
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
