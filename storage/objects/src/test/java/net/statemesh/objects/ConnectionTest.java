// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.Test;

class ConnectionTest extends ServerTest {
    @Test
    void refusedUploadDoesNotDisturbTheNextRequest() throws IOException {
        s3.put("a", "text");
        String next = s3.to("GET", "/a").wire();

        Response both = s3.to("PUT", "/a")
                .as(TestServer.READER)
                .body(s3.to("DELETE", "/a").wire())
                .send(wire -> wire + next);

        assertThat(both.status()).isEqualTo(403);
        assertThat(both.text()).containsOnlyOnce("HTTP/1.1").endsWith("\r\n\r\ntext");
    }

    @Test
    void oversizedUploadIsRefusedBeforeItsBody() {
        s3.configure("policy", PolicyTest.policy(PolicyTest.statement("Allow", "*", "s3:PutObject", "/*", "")));

        Response response = s3.to("PUT", "/a")
                .as(null)
                .headers("Expect", "100-continue", "Content-Length", String.valueOf((5L << 30) + 1))
                .send();

        assertThat(response.outcome()).isEqualTo("400 EntityTooLarge");
        assertThat(response.header("connection")).isEqualTo("close");
    }

    @Test
    void bodyOfUnknownLengthIsStored() {
        s3.configure("policy", PolicyTest.policy(PolicyTest.statement("Allow", "*", "s3:PutObject", "/*", "")));
        String half = "x".repeat(0x10000);

        s3.to("PUT", "/a")
                .as(null)
                .send(wire -> wire.replace("Content-Length: 0", "Transfer-Encoding: chunked")
                        + ("10000\r\n" + half + "\r\n").repeat(2) + "0\r\n\r\n")
                .succeeded();

        assertThat(s3.get("a")).isEqualTo(half + half);
    }

    @Test
    void malformedRequestsAreRefused() {
        assertThat(s3.to("GET", "").send(_ -> "nonsense\r\n\r\n").status()).isEqualTo(400);
        assertThat(s3.to("GET", "").headers("X-Long", "x".repeat(20_000)).send().status())
                .isEqualTo(400);
    }

    @Test
    void idleConnectionsCannotLockOutAClient() throws IOException {
        try (Parts idle = new Parts()) {
            for (int i = 0; i < 530; i++) {
                idle.keep(new Socket(
                        InetAddress.getLoopbackAddress(), s3.server().address().getPort()));
            }
            s3.put("a", "text");
        }
        assertThat(s3.get("a")).isEqualTo("text");
    }
}
