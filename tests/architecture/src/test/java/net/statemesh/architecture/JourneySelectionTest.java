// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** CI runs the journeys that would notice a fault in the changed files. */
class JourneySelectionTest {
    private static final String SMOKE = "workloads";

    @ParameterizedTest
    @CsvSource(textBlock = """
            billing,   money/billing/src/main
            billing,   money/metering/src/main
            billing,   money/payments/src/main
            billing,   clients/cli/src/main/java/net/statemesh/cli/bill
            billing,   clients/cli/src/main/java/net/statemesh/cli/wallet
            billing,   product/components/src/main/java/net/statemesh/launcher/program/BillingProcess.java
            databases, storage/databases/src/main
            databases, zone/api/src/main/java/net/statemesh/api/database
            databases, zone/master/src/main/java/net/statemesh/zone/database
            databases, zone/master/src/main/java/net/statemesh/zone/plan/database
            databases, clients/cli/src/main/java/net/statemesh/cli/databases
            """)
    void eachFileOfAFeatureSelectsItsJourney(String journey, String path) throws Exception {
        String[] files =
                BuildScripts.run("cd \"$root\"; find \"$1\" -type f", path).toArray(String[]::new);

        assertThat(BuildScripts.filter("affected_journeys", files))
                .containsAll(Stream.of(files).map(file -> journey + " " + file).toList());
        assertThat(journeysOf(files[0])).containsExactly(SMOKE, journey);
    }

    @Test
    void theSelectionNamesTheFileThatCausedIt() throws Exception {
        assertThat(BuildScripts.filter("select_journeys 3>&1", "money/billing/pom.xml"))
                .containsExactly(
                        "Run the smoke journey workloads.",
                        "Run the journey billing, because money/billing/pom.xml has changed.",
                        SMOKE,
                        "billing");
    }

    @Test
    void slowTestsRunForTheModulesThatHaveChanged() throws Exception {
        assertThat(BuildScripts.filter("select_slow_modules", "zone/master/src/main/java/Any.java", "README.md"))
                .containsExactly("zone/master");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "docs/apps/databases.md", "money/billing/src/test/java/LedgerTest.java"})
    void aChangeOutsideTheProductGetsOnlyTheSmokeJourney(String file) throws Exception {
        assertThat(journeysOf(file)).containsExactly(SMOKE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"pom.xml", "foundation/machine/src/main/java/Any.java", "a-new-folder/module/Any.java"})
    void aChangeToEverythingGetsTheRepresentativeSet(String file) throws Exception {
        assertThat(journeysOf(file, "storage/files/pom.xml"))
                .isEqualTo(journeysOf(file))
                .contains(SMOKE, "billing", "databases");
    }

    @Test
    void soDoesAChangeWhoseJourneysWouldTakeTooLong() throws Exception {
        String[] files = {"storage/files/pom.xml", "node/capacity/pom.xml", "node/machines/pom.xml"};

        assertThat(journeysOf(files)).isEqualTo(journeysOf("pom.xml"));
        assertThat(BuildScripts.filter("select_journeys 3>&1", files))
                .contains("Left out for time: ./build journeys files open vms");
    }

    @Test
    void theRepresentativeSetAndEachSingleRuleFitTheBudget() throws Exception {
        List<String> spareMinutes = BuildScripts.run("""
                { echo "$representative_journeys"; sed -nE "s/^[^# ]+ +([a-z].*)/$smoke_journey \\1/p" "$root/.ci/journeys.txt" | grep -v ' all$'; } |
                while read -r journeys; do
                  spare=$budget_minutes
                  for journey in $journeys; do spare=$((spare - ${journey_minutes[$journey]})); done
                  echo "$spare $journeys"
                done
                """);

        assertThat(spareMinutes).hasSizeGreaterThan(1).noneMatch(line -> line.startsWith("-"));
    }

    @Test
    void recentCommitsAreCountedFromTheLastCommitAndNotFromThePresent(@TempDir Path clone) throws Exception {
        List<String> changed = BuildScripts.run("""
                root=$1; git init -q "$root"
                commit() {
                  touch "$root/$1"; git -C "$root" add .
                  GIT_COMMITTER_DATE="2020-01-01T$1:00:00Z" git -C "$root" -c user.name=test -c user.email=test@localhost commit -qm "$1"
                  changed_files "$(recent_base)" | xargs
                }
                commit 01; commit 02; commit 12; commit 15; commit 17
                """, clone.toString());

        assertThat(changed).containsExactly("01", "01 02", "12", "12 15", "15 17");
    }

    private static List<String> journeysOf(String... files) throws Exception {
        return BuildScripts.filter("select_journeys", files);
    }
}
