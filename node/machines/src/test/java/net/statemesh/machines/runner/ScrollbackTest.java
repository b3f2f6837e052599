// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ScrollbackTest {
    @Test
    void slowReaderGetsTheLatestOutputOnce() throws IOException {
        Scrollback scrollback = new Scrollback();
        String kept = "a".repeat(Scrollback.MAX_BYTES - 1) + "b";
        scrollback.write(("lost" + kept).getBytes(UTF_8));
        ByteArrayOutputStream read = new ByteArrayOutputStream();

        long position = scrollback.copyTo(read, 0);
        scrollback.write('c');
        scrollback.copyTo(read, position);

        assertThat(read.toString(UTF_8)).isEqualTo(kept + "c");
    }
}
