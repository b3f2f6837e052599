// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A compose file in real containers: they find what they would find under Compose, and meet whom they would meet. */
abstract class ComposeFiles extends ZoneSubject<Zone> {
    private static final String STACK = """
            x-all: &all {image: "${IMAGE}", stop_grace_period: 1s}
            services:
              c-store:
                <<: *all
                entrypoint: [sh, -c, 'echo "$$0" > /data/word; exec busybox httpd -f -p 9000 -h /data', "${STORE_PASSWORD}"]
                user: "1234:5678"
                tmpfs: /data
                healthcheck: {test: [CMD, busybox, grep, -qF, "${STORE_PASSWORD}", /data/word], interval: 1s}
                networks: {back: {aliases: [c-alias]}}
              c-check:
                <<: *all
                entrypoint: wget -qO- http://c-alias:9000/word
                networks: [back]
                depends_on: {c-store: {condition: service_healthy}}
              c-front:
                <<: *all
                entrypoint: busybox httpd -f -p 8080
                working_dir: /pages
                environment: {PRICE: "$$5 $$(PRICE) $$$$"}
                ports: [{target: 8080, published: 80, app_protocol: http}]
                volumes: ["./pages:/pages:ro"]
                secrets: [word]
                networks: [back, default]
                depends_on: {c-check: {condition: service_completed_successfully}}
              c-outside: {<<: *all, entrypoint: sleep 3600}
            networks: {back: }
            secrets: {word: {environment: STORE_PASSWORD}}
            """;
    private static final String PASSWORD = "hush's $(said)";

    ComposeFiles(Zone zone) {
        super(zone);
    }

    @Test
    void servicesHaveWhatTheFileSaysAndMeetByTheirNetworks(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), STACK);
        Files.writeString(folder.resolve(".env"), "IMAGE=" + image() + "\nSTORE_PASSWORD=\"" + PASSWORD + "\"\n");
        site(folder.resolve("pages"), "composed");

        Shell.Result first = zone.chartInstaller().statemesh("deploy", "-f", folder.toString());
        assertThat(zone.curl(first.succeeded().strip(), "-f").succeeded()).isEqualTo("composed");
        assertThat(first.all()
                        + zone.kubectl("get", "applications", "-o", "yaml").succeeded())
                .doesNotContain("hush");
        assertThat(in("c-front", "wget -qO- http://c-store:9000/word; cat /run/secrets/word; echo; echo \"$PRICE\"")
                        .lines())
                .containsExactly(PASSWORD, PASSWORD, "$5 $(PRICE) $$");
        assertThat(in("c-store", "busybox id -u; busybox id -g").lines()).containsExactly("1234", "5678");
        assertThat(in("c-outside", "wget -qO- http://c-front:8080")).isEqualTo("composed");
        assertStoreIsWalled();

        assertThat(zone.chartInstaller()
                        .statemesh("deploy", "-f", folder.toString(), "-o", "json")
                        .json()
                        .findValuesAsText("change"))
                .containsOnly("unchanged");
        // On an existing cluster, the owner may not delete the stack's Services.
        deleteAs(zone.chartInstaller(), "c-front", "c-check", "c-store", "c-outside");
    }

    /** A cluster's own network enforces the policy, or does not. */
    private void assertStoreIsWalled() {
        assertThat(zone.kubectl(
                                "get",
                                "networkpolicies",
                                "-l",
                                "statemesh.net/application=c-store",
                                "-o",
                                "jsonpath={.items[*].spec.ingress[*].from}")
                        .succeeded())
                .contains("c-front", "c-check")
                .doesNotContain("c-outside");
        if (zone.enforcesPolicies()) {
            assertThat(in("c-outside", "busybox timeout 3 wget -qO- http://c-store:9000/word || echo walled"))
                    .isEqualTo("walled\n");
        }
    }

    private String in(String service, String script) {
        return ok("apps", "exec", service, "--", "sh", "-c", script);
    }
}
