// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DatesTest {
    @Test
    void compactTimeDoesNotDependOnTheOneBefore() {
        assertThat(Dates.parseCompact("19700101T000001Z")).isEqualTo(1000);
        assertThat(Dates.parseCompact("19700101T000001Z")).isEqualTo(1000);
        assertThat(Dates.parseCompact("19700101T000061Z")).isNull();
        assertThat(Dates.parseCompact("19700101T000002Z")).isEqualTo(2000);
    }
}
