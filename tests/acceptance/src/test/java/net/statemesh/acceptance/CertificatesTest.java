// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A zone with public names gets its certificates, and those of customers' domains, whatever dies meanwhile. */
@Tag("acceptance")
class CertificatesTest {
    private static final String WWW = "www." + PlayedInternet.CUSTOMER;

    @Test
    @Timeout(900)
    void zoneAndCustomersAreCertified(@TempDir Path folder) throws IOException {
        try (PlayedInternet internet = new PlayedInternet(folder);
                EmbeddedZone zone = EmbeddedZone.startWith(internet.options())) {
            String host = URI.create(zone.url(Zone.EXAMPLE)).getHost();
            assertThat(internet.resolve(host, "A")).isEqualTo("127.0.0.1\n");

            zone.admin()
                    .kubectl(
                            "create",
                            "secret",
                            "generic",
                            "-n",
                            "statemesh-system",
                            "acme-bindings",
                            "--from-literal=127.0.0.1=zone " + PlayedInternet.ACCOUNT_KEY)
                    .succeeded();

            // while the name server is silent, the order stays where its proofs are published
            zone.signal("ingress", "-STOP");
            String root = internet.startAuthority(zone.httpPort());
            killAllOnceKept(zone, PlayedInternet.ZONE, "dns-01");
            awaitPage(zone, host, root);

            ownerIsToldWhatIsMissing(zone, internet, host);

            internet.signalAuthority("-STOP");
            internet.customerSets(WWW + ". CNAME " + host + ".");
            zone.statemesh("domains", "check", WWW, "--no-wait");
            killAllOnceKept(zone, WWW, "http-01");
            internet.signalAuthority("-CONT");
            awaitPage(zone, WWW, root);
            assertThat(zone.statemesh("domains", "check", WWW, "-o", "json")
                            .json()
                            .path("phase")
                            .asText())
                    .isEqualTo("Serving");
            assertThat(internet.issued()).isEqualTo(2);

            zone.statemesh("domains", "remove", WWW).succeeded();
            ZoneSubject.await().until(() -> kept(zone, WWW, "tls\\.crt").isEmpty());
            assertThat(page(zone, WWW, root).out()).doesNotContain("Hello from StateMesh");
        }
    }

    private static void ownerIsToldWhatIsMissing(Zone zone, PlayedInternet internet, String host) throws IOException {
        assertThat(zone.statemesh("domains", "add", WWW).succeeded()).contains("add  " + WWW + ". CNAME " + host + ".");

        internet.customerSets(WWW + ". A 127.0.0.1", WWW + ". AAAA 2001:db8::1");
        Shell.Result check = zone.statemesh("domains", "check", WWW);

        assertThat(check.exitCode()).isEqualTo(1);
        assertThat(check.err())
                .contains("add  _statemesh." + WWW + ". TXT \"" + host + "\"", "remove  " + WWW + ". AAAA 2001:db8:");
    }

    private static void killAllOnceKept(EmbeddedZone zone, String domain, String key) {
        ZoneSubject.await().until(() -> !kept(zone, domain, key).isEmpty());
        zone.kill("master");
        zone.kill("ingress");
    }

    private static String kept(Zone zone, String domain, String key) {
        return zone.admin()
                .kubectl("get", "secret", "-n", "statemesh-certificates", domain, "-o", "jsonpath={.data." + key + "}")
                .out();
    }

    private static void awaitPage(EmbeddedZone zone, String host, String root) {
        ZoneSubject.await()
                .untilAsserted(
                        () -> assertThat(page(zone, host, root).succeeded()).contains("Hello from StateMesh"));
    }

    /** As one who trusts the public authority alone. */
    private static Shell.Result page(EmbeddedZone zone, String host, String root) {
        String address = host + ":" + zone.httpsPort();
        return zone.curl("https://" + address, "--cacert", root, "--resolve", address + ":127.0.0.1");
    }
}
