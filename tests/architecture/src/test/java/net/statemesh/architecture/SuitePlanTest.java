// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how {@code ./build verify} and {@code ./build soak} turn {@code tests/suites.txt} into the steps that they run. */
class SuitePlanTest {
    @Test
    void everyClassThatThePlanNamesExists() throws Exception {
        List<String> missing = BuildScripts.run("""
                for step in $(awk '!/^#/ && $4 ~ /:/ { print $4 }' "$root/tests/suites.txt"); do
                  [ -n "$(find "$root/$(module_folder "${step%:*}")/src/test" -name "${step#*:}.java")" ] || echo "$step"
                done
                """);

        assertThat(missing).isEmpty();
    }

    @Test
    void eachSuiteHasAPlaceForTheClassesThatNoLineNames() throws Exception {
        assertThat(Files.readAllLines(Rooms.ROOT.resolve("tests/suites.txt")))
                .filteredOn(line -> line.endsWith(" *"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .containsExactly("verify", "soak");
        assertThat(BuildScripts.filter(
                        "expand_plan 'a:NewTest b:NamedTest'",
                        "1 - lint lint",
                        "0.5 - *",
                        "9 embedded b:NamedTest -Dx=1"))
                .containsExactly("1 - lint lint", "0.5 - a:NewTest", "9 embedded b:NamedTest -Dx=1");
    }

    @Test
    void aNameSelectsACommandAClassOrAModule() throws Exception {
        assertThat(BuildScripts.filter(
                        "select_steps lint CrashTest files",
                        "1 - lint lint",
                        "1 - test test",
                        "1 - billing:CrashTest",
                        "1 - billing:LedgerTest",
                        "1 - files:MountTest"))
                .containsExactly("1 - lint lint", "1 - billing:CrashTest", "1 - files:MountTest");
    }

    @Test
    void aResumedSuiteRunsWhatHasNotPassedAndEstimatesFromEarlierPasses(@TempDir Path results) throws Exception {
        List<String> lines = BuildScripts.run("""
                . "$root/scripts/results.sh"
                mkdir "$1"/{passed,broken}
                write_result "$1/passed" 3 0 100
                write_result "$1/broken" 3 0 4000
                write_result "$1/broken" 2 1 7
                steps=$(printf '%s\\n' '1 - passed a' '1 - broken b' '1.5 - new c' | estimated_steps "$1" resume)
                echo "$steps"; remaining_time <<<"$steps"
                """, results.toString());

        assertThat(lines).containsExactly("4000 - broken b", "90 - new c", "1 h 9 min");
    }
}
