// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuntimeVersionsTest {
    @ParameterizedTest
    @CsvSource({
        "runc version 1.1.5+ds1, 2.3.4, runc 1.1.5 has",
        "1.2.7, 2.3.4, fixed in 1.2.8",
        "1.3.2-0ubuntu1, 2.3.4, fixed in 1.3.3",
        "1.4.0-rc.2, 2.3.4, fixed in 1.4.0",
        "1.4.1, containerd github.com/containerd/containerd 1.6.20~ds1, containerd 1.6.20 has",
        "1.4.1, 2.0.9, fixed in 2.0.10",
        "sh: runc: not found, 2.3.4, the version of runc is unknown"
    })
    void releaseBeforeTheFixOfItsMinorVersionIsVulnerable(String runc, String containerd, String problem) {
        assertThat(new RuntimeVersions(runc, containerd).problem().orElseThrow())
                .contains(problem)
                .doesNotContain(", and ");
    }

    @ParameterizedTest
    @CsvSource({"1.2.8, 1.7.33", "1.3.3-0ubuntu1~22.04.3, github.com/containerd/containerd/v2 v2.3.2", "1.10.0, 3.0.0"})
    void fixedAndLaterReleasesHaveNoProblem(String runc, String containerd) {
        assertThat(new RuntimeVersions(runc, containerd).problem()).isEmpty();
    }
}
