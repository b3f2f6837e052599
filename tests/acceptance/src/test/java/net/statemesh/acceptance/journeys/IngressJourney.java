// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;

/** Visitors reach the owner's applications with curl and OpenSSL, over each protocol and under the owner's rules. */
final class IngressJourney extends Journey {
    private URI web;
    private URI stream;
    private URI ownPort;
    private String limited;

    IngressJourney(Customer customer) {
        super(customer);
    }

    @Override
    void perform() {
        web = URI.create(deployPage("web", "routed"));
        String image = "--image=" + imageOf("web");
        stream = URI.create(owner().ok("deploy", "stream", image, "--port=8080", "--protocol=tcp")
                .strip());
        ownPort = URI.create(owner().ok("deploy", "raw", image, "--port=8080", "--protocol=rawtcp")
                .strip());
        limited = owner().ok("deploy", "limited", image, "--port=8080", "--rule=limits.perMinute=3")
                .strip();
    }

    @Override
    void verify() {
        awaitPage(web.toString(), "routed");
        assertThat(owner().curl(web.toString(), "--http1.1", "-w", " %{http_version}")
                        .succeeded())
                .isEqualTo("routed 1.1");
        assertThat(owner().curl(web.toString(), "--http2", "-w", " %{http_version}")
                        .succeeded())
                .isEqualTo("routed 2");
        assertThat(owner().curl("http://" + web.getHost() + ":" + setup.zone().httpPort() + "/a?b", "-i")
                        .succeeded())
                .containsIgnoringCase("location: " + web + "/a?b");
        eventually(() -> assertThat(requestOverTcp()).endsWith("routed"));
        assertThat(ownPort).hasScheme("tcp");
        awaitPage("http://" + ownPort.getAuthority(), "routed");
        eventually(() -> assertThat(owner().curl(limited + "/?[1-10]", "-i").succeeded())
                .contains(" 429")
                .containsIgnoringCase("retry-after: "));
    }

    /** The router picks the application by SNI, terminates TLS, and passes the bytes on. */
    private String requestOverTcp() {
        String script = """
                printf 'GET / HTTP/1.0\\r\\n\\r\\n' | timeout 10 openssl s_client -quiet -verify_return_error -CAfile "$0" \
                -connect "127.0.0.1:$2" -servername "$1" -verify_hostname "$1"
                """;
        return owner().run(
                        "sh",
                        "-c",
                        script,
                        owner().authority().toString(),
                        stream.getHost(),
                        Integer.toString(stream.getPort()))
                .out();
    }
}
