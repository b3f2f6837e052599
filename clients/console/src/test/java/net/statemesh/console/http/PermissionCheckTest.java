// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.time.InstantSource;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.console.TestConsole;
import net.statemesh.console.login.Authenticator;
import net.statemesh.console.login.OpenRequests;
import net.statemesh.console.proxy.StreamPermission;
import org.junit.jupiter.api.Test;

/** The periodic check of open requests meets a request for which the user has no permission. */
class PermissionCheckTest {
    private final TestConsole console = TestConsole.reset();
    private final Authenticator authenticator = new Authenticator(console.zone(), InstantSource.system());
    private final OpenRequests open = new OpenRequests(authenticator);
    private final EmbeddedChannel connection = new EmbeddedChannel();

    @Test
    void refusalOfTheApiServerReachesTheClient() throws Exception {
        Exchange exchange = requestSecrets();

        open.endRevoked();
        exchange.begin(403, "application/json");
        open.endRevoked();

        assertThat(connection.isOpen()).isTrue();
    }

    @Test
    void streamThatTheApiServerHadAllowedEnds() throws Exception {
        requestSecrets().begin(200, "application/json");

        open.endRevoked();

        assertThat(connection.isOpen()).isFalse();
    }

    private Exchange requestSecrets() {
        HttpRequest head =
                new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/api/k8s" + UserObjects.SECRETS);
        head.headers().set("Authorization", "Bearer " + console.addUser(console.name("eve")));
        Exchange exchange = new Exchange(connection, head, new byte[0]);
        open.enter(exchange, authenticator.require(exchange), StreamPermission.of(exchange));
        return exchange;
    }
}
