// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LastWordsTest {
    @Test
    void exceptionAboveALongTraceStays() {
        assertThat(LastWords.lines("starting\nIllegalStateException: no table\n" + frames(40) + "exiting"))
                .containsExactly(
                        "starting",
                        "IllegalStateException: no table",
                        "\tat 1",
                        "\tat 2",
                        "\tat 3",
                        "    … 34 more lines",
                        "\tat 38",
                        "\tat 39",
                        "\tat 40",
                        "exiting");
    }

    @Test
    void outputThatFitsIsNotShortened() {
        assertThat(LastWords.lines("Error\n" + frames(19))).hasSize(20).endsWith("\tat 19");
    }

    private static String frames(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> "\tat " + i + "\n").collect(Collectors.joining());
    }
}
