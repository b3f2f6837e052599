// SPDX-License-Identifier: Apache-2.0
package net.statemesh.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Selectors, file locks, step reports and listen addresses each have one implementation. */
class OneMatcherTest {
    /** {@code Scopes} evaluates the scopes of a quota, for which an empty priority class is a value. */
    @Test
    void selectorsAreEvaluatedByLabelMatcher() throws IOException {
        assertThat(sourcesWith("case \"(NotIn|DoesNotExist)\" ->[^;\"]*(null|contains|isEmpty)"))
                .containsExactlyInAnyOrder("LabelMatcher", "Scopes");
    }

    /** The other two lock the data file that they write, which must not be opened twice. */
    @Test
    void filesAreLockedByLockFile() throws IOException {
        assertThat(sourcesWith("channels\\.FileLock;|(FileChannel|getChannel\\(\\))(?s:.*)\\.tryLock\\(\\)"))
                .containsExactlyInAnyOrder("LockFile", "TowerFolder", "FileTransferStore");
    }

    @Test
    void stepsAreFormattedByStepReporter() throws IOException {
        assertThat(sourcesWith("\"  … \"?( \\+ line\\(|%)|\"%-\\d+s %s\"\\.formatted\\(step"))
                .isEmpty();
    }

    @Test
    void listenAddressesHaveOneParser() throws IOException {
        assertThat(sourcesWith("(class|record) ListenAddress\\b")).hasSize(1);
    }

    /** Nodes read the slices in {@code ZonePods}. */
    @Test
    void podGroupsAreWrittenOnlyByTheMaster() throws IOException {
        assertThat(sourcesWith("= \"pod-groups\";")).containsExactlyInAnyOrder("PodGroupSlices", "ZonePods");
    }

    /** Reads the product's sources, because class files do not show string literals to ArchUnit. */
    private static List<String> sourcesWith(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> names = new ArrayList<>();
        for (Path module : Rooms.all().values()) {
            for (Path file : Rooms.sources(module)) {
                if (!file.startsWith(Rooms.ROOT.resolve("tests"))
                        && pattern.matcher(Files.readString(file)).find()) {
                    names.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        return names;
    }
}
