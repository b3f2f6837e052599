// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DeployHelpTest {
    private final CommandLine deploy = new CommandLine(new Deploy(null)).setUsageHelpWidth(120);
    private final String help = deploy.getUsageMessage(CommandLine.Help.Ansi.OFF);

    @Test
    void flagsAreGroupedByTopicAndFollowedByExamples() {
        assertThat(help)
                .containsSubsequence(
                        "Source:",
                        "--git=",
                        "Build:",
                        "--as=",
                        "Storage:",
                        "--volume=",
                        "General:",
                        "--help",
                        "Examples:");
    }

    @Test
    void everyVisibleFlagIsListedOnce() {
        List<String> listed = Pattern.compile("(?m)^ {2}(?:-\\w, | {4})(--[\\w\\[\\]-]+)")
                .matcher(help)
                .results()
                .map(flag -> flag.group(1).replace("[no-]", ""))
                .toList();
        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(deploy.getCommandSpec().options().stream()
                        .filter(option -> !option.hidden())
                        .map(option -> option.longestName().replace("--no-", "--"))
                        .toList());
    }
}
