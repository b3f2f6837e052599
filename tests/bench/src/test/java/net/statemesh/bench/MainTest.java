// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class MainTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final FakeHost host = new FakeHost();
    private final Properties settings = new Properties();
    private final Main main = new Main(host, settings, stream(out), stream(err));

    @Test
    void runsOnlyTheNamedBenchmark() {
        assertThat(run(List.of("second"))).isZero();
        assertThat(out).hasToString("second-speed 1234 things/s\n");
    }

    @Test
    void runsAllWithoutNames() {
        assertThat(run(List.of())).isZero();
        assertThat(out).hasToString("first-speed 1.500 things/s\nsecond-speed 1234 things/s\n");
    }

    @Test
    void unknownNameListsTheKnownOnesAndRunsNothing() {
        assertThat(run(List.of("first", "third"))).isEqualTo(1);
        assertThat(err).hasToString("bench: no benchmark 'third'. Known: first, second\n");
        assertThat(out).hasToString("");
    }

    @Test
    void failingBenchmarkIsNamed() {
        Benchmark failing = benchmark("broken", figures -> {
            throw new IllegalStateException("no such device");
        });
        assertThat(main.run(List.of(), List.of(failing))).isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("broken", "no such device");
    }

    @Test
    void ratiosSaySoInTheirName() {
        new Figures(stream(out)).ratio("fast-to-slow", 1.25);
        assertThat(out).hasToString("fast-to-slow-ratio 1.250 x\n");
    }

    @Test
    void figureIsThreeWords() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Figures(stream(out)).figure("two words", 1, "s"))
                .withMessageContaining("two words");
    }

    @Test
    void quietMachineGetsNoWarningDespiteItsLoadAverage() {
        host.userPercent = 10;
        assertThat(reportOf(_ -> host.pause(Duration.ofSeconds(75))))
                .contains("CPU: Example CPU", "before one: CPU usage 10.0%, load average 23.50", "one took 1 min 15 s")
                .doesNotContain("warning");
    }

    @Test
    void warnsWhenBusyBefore() {
        host.userPercent = 6;
        host.stealPercent = 5;
        assertThat(reportOf(_ -> host.userPercent = 0))
                .contains("busy before one")
                .doesNotContain("busy after");
    }

    @Test
    void warnsWhenBusyAfter() {
        assertThat(reportOf(_ -> host.userPercent = 50))
                .contains("busy after one")
                .doesNotContain("busy before");
    }

    @Test
    void onlyStealTimeCountsDuringABenchmark() {
        assertThat(reportOf(_ -> saturate(0))).doesNotContain("warning");
        assertThat(reportOf(_ -> saturate(20))).contains("steal time 20.0%", "busy during one");
    }

    @Test
    void unreadableStatisticsAreNotQuiet() {
        host.readable = false;
        assertThat(reportOf(_ -> {})).contains("CPU: unknown", "CPU usage unknown", "may be busy");
        assertThat(Host.local().proc("no-such-file")).isEmpty();
    }

    @Test
    void listLabelsEstimatesAndRunsNothing() {
        assertThat(main.run(List.of("--list"), headlineWithBrokenRouter())).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8).lines())
                .hasSize(Headline.BENCHMARKS.size() + 1)
                .allMatch(line -> line.matches("[a-z-]+ +\\d+ min \\(estimate\\)"));
        assertThat(err).hasToString("");
    }

    @Test
    void everyBenchmarkHasAnEstimate() {
        assertThat(Main.registered().stream().map(Benchmark::name))
                .containsExactlyInAnyOrderElementsOf(Estimates.MINUTES.keySet())
                .containsAll(Headline.BENCHMARKS)
                .doesNotContain(Headline.NAME);
    }

    @Test
    void headlineEstimatesFitInThirtyMinutes() {
        assertThat(Headline.totalMinutes()).isBetween(1, 30);
    }

    @Test
    void headlineContinuesAfterAFailure() {
        assertThat(main.run(List.of("headline"), headlineWithBrokenRouter())).isEqualTo(2);
        assertThat(out.toString(StandardCharsets.UTF_8)).hasLineCount(Headline.BENCHMARKS.size() - 1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("[2/6] router", "headline took")
                .endsWith("failed: router\n");
    }

    @Test
    void headlineKeepsTheSettingsOfTheUser() {
        settings.setProperty("statemesh.bench.router.loads", "plain");
        List<Benchmark> known = Headline.BENCHMARKS.stream()
                .map(name -> benchmark(name, _ -> {}))
                .toList();
        assertThat(main.run(List.of("headline"), known)).isZero();
        assertThat(settings)
                .containsEntry("statemesh.bench.router.loads", "plain")
                .containsEntry("statemesh.bench.volumes.without-ceph", "true");
    }

    @Test
    void headlineTakesNoOtherNames() {
        assertThat(main.run(List.of("headline", "chain"), headlineWithBrokenRouter()))
                .isEqualTo(1);
        assertThat(out).hasToString("");
    }

    @Test
    void namedBenchmarksStopAtTheFirstFailure() {
        assertThat(main.run(List.of("router", "chain"), headlineWithBrokenRouter()))
                .isEqualTo(2);
        assertThat(out).hasToString("");
        assertThat(settings).isEmpty();
    }

    private static List<Benchmark> headlineWithBrokenRouter() {
        return Headline.BENCHMARKS.stream()
                .map(name -> benchmark(name, figures -> {
                    if (name.equals("router")) {
                        throw new AssertionError("a fixture timed out");
                    }
                    figures.figure(name, 1, "s");
                }))
                .toList();
    }

    private void saturate(int stealPercent) {
        host.userPercent = 100 - stealPercent;
        host.stealPercent = stealPercent;
        host.pause(Duration.ofMinutes(1));
        host.userPercent = 0;
        host.stealPercent = 0;
    }

    private String reportOf(Body body) {
        err.reset();
        assertThat(main.run(List.of(), List.of(benchmark("one", body)))).isZero();
        return err.toString(StandardCharsets.UTF_8);
    }

    private int run(List<String> names) {
        List<Benchmark> known = List.of(
                benchmark("first", figures -> figures.figure("first-speed", 1.5, "things/s")),
                benchmark("second", figures -> figures.figure("second-speed", 1234.4, "things/s")));
        return main.run(names, known);
    }

    private static PrintStream stream(ByteArrayOutputStream bytes) {
        return new PrintStream(bytes, true, StandardCharsets.UTF_8);
    }

    private interface Body {
        void run(Figures figures) throws Exception;
    }

    private static Benchmark benchmark(String name, Body body) {
        return new Benchmark() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public void run(Figures figures) throws Exception {
                body.run(figures);
            }
        };
    }
}
