// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.DateFormatter;
import java.time.Instant;
import java.util.Date;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DatesTest {
    @Test
    void httpDateAgreesWithNetty() {
        long end = Instant.parse("9999-12-31T00:00:00Z").toEpochMilli();

        assertThat(Dates.http(784_111_777_999L)).isEqualTo("Sun, 06 Nov 1994 08:49:37 GMT");
        new Random(1)
                .longs(1000, 0, end)
                .forEach(millis -> assertThat(Dates.http(millis))
                        .isEqualTo(DateFormatter.format(Date.from(Instant.ofEpochMilli(millis)))));
    }

    @Test
    void compactTimeDoesNotDependOnTheOneBefore() {
        assertThat(Dates.parseCompact("19700101T000001Z")).isEqualTo(1000);
        assertThat(Dates.parseCompact("19700101T000001Z")).isEqualTo(1000);
        assertThat(Dates.parseCompact("19700101T000061Z")).isNull();
        assertThat(Dates.parseCompact("19700101T000002Z")).isEqualTo(2000);
    }
}
