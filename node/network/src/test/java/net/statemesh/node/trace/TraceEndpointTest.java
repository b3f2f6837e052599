// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** It listens on the log's fixed port, so it must not run beside other tests. */
@Tag("acceptance")
class TraceEndpointTest {
    private static final Findings FINDINGS = new Findings(
            List.of(new Findings.Match(
                    "shop", Findings.Basis.PORT, 6, "10.32.32.2", "192.0.2.1:1", "192.0.2.2:2", 3, 4)),
            List.of(new Findings.Gap(1, 2, "blog", "the log was full")));

    @Test
    void findingsArriveUnchanged() throws IOException {
        assertThat(ask(Json.text(FINDINGS))).isEqualTo(FINDINGS);
    }

    @Test
    void anInvalidResponseIsAGap() throws IOException {
        for (String response : List.of("null", "{}", "<", Json.text(FINDINGS).replace("shop", "shop\\n"))) {
            Findings findings = ask(response);
            assertThat(findings.matches()).isEmpty();
            assertThat(findings.gaps()).hasSize(1);
        }
    }

    private static Findings ask(String response) throws IOException {
        try (SmallHttpServer _ = SmallHttpServer.at(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), ConnectionLog.PORT))
                .start(Map.of("/trace", _ -> SmallHttpServer.Response.json(200, response)))) {
            return Objects.requireNonNull(
                    TraceEndpoint.ask(Map.of("node", "127.0.0.1"), new TraceQuery("192.0.2.1", 1, "", 0, 3, 1))
                            .get("node"));
        }
    }
}
