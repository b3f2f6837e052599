// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskHeadroomTest {
    /** Btrfs reports no inodes. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            9000, 512,  90000, 20000, ''
            9000, 511,  90000, 90000, less than 512 MiB
            9000, 9000, 90000, 19999, fewer than 20000 inodes
            100,  84,   1000,  500,   ''
            -100, -117, 90000, 90000, less than 512 MiB
            9000, 8000, 0,     0,     ''
            """)
    void onlyAnAmountThatIsScarceAndFallingStopsAPull(
            long earlierMebibytes, long mebibytes, long earlierInodes, long inodes, String shortage) {
        DiskHeadroom earlier = new DiskHeadroom(earlierMebibytes << 20, earlierInodes);

        assertThat(new DiskHeadroom(mebibytes << 20, inodes)
                        .shortageSince(earlier)
                        .orElse(""))
                .isEqualTo(shortage);
    }
}
