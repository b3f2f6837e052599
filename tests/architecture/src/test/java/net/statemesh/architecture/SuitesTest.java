// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every test belongs to a suite, so that some command of {@code ./build} runs it. */
class SuitesTest {
    /** Each of these tags takes a test out of {@code ./build test} and into {@code ./build verify}, and says what the test needs. */
    private static final Set<String> END_TO_END = Set.of("acceptance", "kubernetes", "machines", "journeys");

    private static final Set<String> OTHERS = Set.of("property", "simulation", "conformance", "slow", "soak");

    @Test
    void everyTestOfEveryModuleBelongsToOneSuite() throws IOException {
        List<TestMethods.TestMethod> all = new ArrayList<>();
        for (Path module : Rooms.all().values()) {
            if (Files.isDirectory(module.resolve("src/test/java"))) {
                all.addAll(TestMethods.below(module.resolve("src/test/java")));
            }
        }

        assertThat(all)
                .map(TestMethods.TestMethod::name)
                .contains("SuitesTest.everyTestOfEveryModuleBelongsToOneSuite");
        assertThat(problems(all)).isEmpty();
    }

    @Test
    void testsThatNoSuiteWouldRunAreNamed(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("Samples.java"), """
                class Misnamed { @Test void b() {} }
                abstract class NeverExtended { @Test void c() {} }
                class OuterTest { class NotNested { @Test void d() {} } @Tag("acceptence") @Test void e() {} }
                @Tag("machines") class TwiceTest { @Tag("kubernetes") @Test void f() {} }
                abstract class Shared<T> { @Tag("soak") @Test void inherited() {} }
                @Tag("acceptance") class FineTest { @Nested class Inner extends Shared<String> {} }
                """);

        assertThat(problems(TestMethods.below(folder)))
                .map(problem -> problem.substring(0, problem.indexOf(' ')))
                .containsExactlyInAnyOrder(
                        "Misnamed.b", "NeverExtended.c", "NotNested.d", "OuterTest.e", "TwiceTest.f");
    }

    private static List<String> problems(List<TestMethods.TestMethod> methods) {
        return methods.stream()
                .flatMap(method -> (method.runs().isEmpty()
                                ? Stream.of("is not reached from a concrete class whose name ends with Test")
                                : method.runs().stream().flatMap(tags -> problem(tags).stream()))
                        .map(problem -> method.name() + " " + problem))
                .toList();
    }

    private static Optional<String> problem(Set<String> tags) {
        long suites = tags.stream().filter(END_TO_END::contains).count();
        if (!tags.stream().allMatch(tag -> END_TO_END.contains(tag) || OTHERS.contains(tag))) {
            return Optional.of("has an unknown tag among " + tags);
        }
        if (suites > 1) {
            return Optional.of("belongs to several suites: " + tags);
        }
        return Optional.empty();
    }
}
