// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** In a zone with a public CA, S3 clients need no other CA in either addressing style. */
@Tag("acceptance")
class BucketCertificateTest {
    @Test
    @Timeout(900)
    void bothAddressingStylesHaveAPublicCertificate(@TempDir Path folder) throws IOException {
        try (PlayedInternet internet = new PlayedInternet(folder);
                EmbeddedZone zone = EmbeddedZone.startWith(withStorage(internet.options()))) {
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
            String root = internet.startAuthority(zone.httpPort());
            String host = URI.create(zone.statemesh("buckets", "create", "photos", "--public-read", "-o", "json")
                            .json()
                            .at("/status/endpoint")
                            .asText())
                    .getHost();

            for (String name : List.of(host, "photos." + host)) {
                String address = name + ":" + zone.httpsPort();
                String url = "https://" + address + (name.equals(host) ? "/photos" : "") + "/missing";
                ZoneSubject.await()
                        .untilAsserted(
                                () -> assertThat(zone.curl(url, "--cacert", root, "--resolve", address + ":127.0.0.1")
                                                .succeeded())
                                        .contains("<Error>"));
            }
            assertThat(internet.issued()).isEqualTo(2);

            zone.statemesh("buckets", "delete", "photos", "--yes").succeeded();
            ZoneSubject.await()
                    .untilAsserted(() -> assertThat(zone.admin()
                                    .kubectl("get", "secrets", "-n", "statemesh-certificates", "-o", "name")
                                    .succeeded())
                            .contains("retired-")
                            .doesNotContain(host));
        }
    }

    private static String[] withStorage(String[] options) {
        return Stream.concat(
                        Stream.of(options).filter(option -> !option.startsWith("--nodes=")),
                        Stream.of("--nodes=2", "--bare", "--validators=0"))
                .toArray(String[]::new);
    }
}
