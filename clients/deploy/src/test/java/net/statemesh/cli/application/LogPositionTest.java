// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogPositionTest {
    /** Two streams: times go back, and trailing zeros are left out. */
    private static final List<String> LOG = List.of(
            "2026-01-01T00:00:00.5Z early",
            "2026-01-01T00:00:03.12Z out 1",
            "2026-01-01T00:00:03.119999999Z err 1",
            "2026-01-01T00:00:03.12Z out 2",
            "2026-01-01T00:00:03.12Z out 2",
            "2026-01-01T00:00:03.1Z err 2");

    @Test
    void everyLineIsShownWhateverItsTime() {
        assertThat(shown(new LogPosition(), LOG)).hasSameSizeAs(LOG);
    }

    @Test
    void whatTheServerRepeatsAfterABreakIsShownOnce() {
        LogPosition position = new LogPosition();
        assertThat(position.resume()).isEqualTo(Instant.MIN);
        shown(position, LOG.subList(0, 4));
        Instant from = position.resume();
        assertThat(from)
                .as("a whole second, before any line that may be missing")
                .isEqualTo("2026-01-01T00:00:02Z");
        List<String> again = LOG.stream()
                .filter(line -> !Logs.parse("web", line).at().isBefore(from))
                .toList();
        assertThat(shown(position, again)).containsExactly("out 2", "err 2");
    }

    @Test
    void onlyLineFeedsEndLines() throws IOException {
        List<String> lines = new ArrayList<>();
        InputStream log = new ByteArrayInputStream(
                "first\nload 10%\rload 100%\nwindows\r\n\nlast ü".getBytes(StandardCharsets.UTF_8));
        LogStream.lines(log, lines::add);
        assertThat(lines).containsExactly("first", "load 10%\rload 100%", "windows", "", "last ü");
    }

    private static List<String> shown(LogPosition position, List<String> lines) {
        return lines.stream()
                .map(line -> Logs.parse("web", line))
                .filter(position::advance)
                .map(Logs.Line::text)
                .toList();
    }
}
