// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.Isolation;
import net.statemesh.cli.output.Console;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperatorMessagesTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final Steps steps = new Steps(new Console(out, out, false, false, false), Duration.ZERO);

    @ParameterizedTest
    @CsvSource({"200, false", "503, true"})
    void egressWithoutAGatewayIsAWarning(int status, boolean warns) throws IOException, InterruptedException {
        HttpServer service = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/egress", exchange -> {
                    exchange.sendResponseHeaders(status, -1);
                    exchange.close();
                });
        service.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + service.getAddress().getPort());
            steps.warnIfLasting("egress", Duration.ZERO, "", () -> SettingsWarnings.egress(url));
        } finally {
            service.stop(0);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .matches(warns ? "(?s).*no Internet access.*zone egress enable.*" : "");
    }

    @ParameterizedTest
    @CsvSource({
        "SANDBOX, runc, .*no pods.*gVisor.*",
        "SANDBOX, runsc, ''",
        "USER_NAMESPACE, runc, .*no pods.*user namespaces.*",
        "USER_NAMESPACE, runsc, .*only sandboxed pods.*",
        "NONE, runc, ''"
    })
    void isolationThatTheRuntimeLacksIsAWarning(Isolation required, String handler, String warning) {
        Node node = new NodeBuilder()
                .withNewStatus()
                .addNewRuntimeHandler()
                .withName(handler)
                .endRuntimeHandler()
                .endStatus()
                .build();
        assertThat(SettingsWarnings.isolation(required, node).orElse("")).matches(warning);
    }

    @Test
    void timedOutPauseSaysThatItStaysInForce() {
        Instant end = Instant.parse("2999-01-01T00:00:00Z");
        assertThatThrownBy(() -> NodeControl.awaitDrain(Optional::empty, end, steps))
                .isInstanceOfSatisfying(StateMeshException.class, e -> {
                    assertThat(e.evidence())
                            .singleElement()
                            .asString()
                            .contains("until " + end, "do not switch it off");
                    assertThat(e.next())
                            .containsExactly(
                                    "to keep waiting, run the same command again",
                                    "to end the pause: statemesh node resume");
                });
    }
}
