// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListeningSocketsTest {
    /** 127.0.0.1:8080 and 0.0.0.0:3000 listen, a connection on port 9000 does not. */
    private static final String TCP = """
              sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
               0: 0100007F:1F90 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 11
               1: 00000000:0BB8 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1000        0 12
               2: 0200400A:2328 0100400A:8A2C 01 00000000:00000000 00:00000000 00000000  1000        0 13
            """;
    /** [::1]:5432 listens. */
    private static final String TCP6 = """
              sl  local_address                         remote_address                        st tx_queue rx_queue
               0: 00000000000000000000000001000000:1538 00000000000000000000000000000000:0000 0A 00000000:00000000
            """;

    @TempDir
    Path net;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(net.resolve("tcp"), TCP);
        Files.writeString(net.resolve("tcp6"), TCP6);
    }

    @Test
    void serverThatOnlyItsOwnPodReachesIsNamed() {
        assertThat(hint(8080)).startsWith("it listens on 127.0.0.1:8080 only");
        assertThat(hint(5432)).startsWith("it listens on 0:0:0:0:0:0:0:1:5432 only");
    }

    @Test
    void otherPortIsNamedWhereItIsTheOnlyOne() {
        assertThat(hint(80)).isEqualTo("it listens on port 3000 instead");
        assertThat(hint(3000)).isEmpty();
    }

    private String hint(int port) {
        return ListeningSockets.hint(ListeningSockets.listening(net), port).orElse("");
    }
}
