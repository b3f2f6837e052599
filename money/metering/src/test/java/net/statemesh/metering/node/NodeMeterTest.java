// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMeterTest {
    @Test
    void clientOutsideTheControlRangeIsRefusedAndAddsNoRecord(@TempDir Path folder) throws IOException {
        int port = FreePorts.one();
        try (NodeMeter _ = new NodeMeter(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Ipv4Range.of("10.32.0.0/24"),
                folder.resolve("usage"),
                () -> {
                    throw new AssertionError("The meter signed a record.");
                },
                Map::of,
                InstantSource.system())) {
            var request = (HttpURLConnection) URI.create("http://127.0.0.1:" + port + NodeMeter.PATH + 0)
                    .toURL()
                    .openConnection();
            assertThat(request.getResponseCode()).isEqualTo(HttpURLConnection.HTTP_FORBIDDEN);
        }
        assertThat(folder).isEmptyDirectory();
    }
}
