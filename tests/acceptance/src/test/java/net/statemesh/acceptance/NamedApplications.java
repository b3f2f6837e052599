// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applications find each other by name, from inside their containers. */
abstract class NamedApplications extends ZoneSubject<EmbeddedZone> {
    private static final String PAGE = "<h1>stock</h1>";

    NamedApplications(EmbeddedZone zone) {
        super(zone);
    }

    @BeforeAll
    final void deployBoth(@TempDir Path folder) {
        ok("apps", "deploy", "stock", "--path", site(folder.resolve("stock"), PAGE), "--replicas", "2");
        ok("apps", "deploy", "front", "--path", site(folder.resolve("front"), "<h1>front</h1>"));
    }

    @AfterAll
    final void deleteBoth() {
        delete("stock", "front");
    }

    @Test
    void everyReplicaHasANameOfItsOwn() {
        for (String replica : Replicas.names(zone, "stock")) {
            assertThat(fetch("http://" + replica + ".stock:8080")).isEqualTo(PAGE);
        }
    }

    @Test
    void aServiceWrittenByHandLeadsToWhatItSelects() {
        zone.kubectl("create", "service", "clusterip", "by-hand", "--tcp=8080:8080")
                .succeeded();
        zone.kubectl("set", "selector", "service", "by-hand", "statemesh.net/application=stock")
                .succeeded();
        await().untilAsserted(() -> assertThat(fetch("http://by-hand:8080")).isEqualTo(PAGE));
        zone.kubectl("delete", "service", "by-hand").succeeded();
    }

    @Test
    void aReplicaReachesItsOwnApplication() {
        for (int i = 0; i < 8; i++) { // some of them itself
            assertThat(zone.statemesh("apps", "exec", "stock", "--", "wget", "-q", "-O", "-", "http://stock:8080")
                            .out())
                    .isEqualTo(PAGE);
        }
    }

    @Test
    void whereNobodyServesTheConnectionIsRefused() {
        zone.kubectl("create", "service", "clusterip", "nobody", "--tcp=8080:8080")
                .succeeded();
        await().untilAsserted(() -> assertThat(
                        zone.statemesh("apps", "exec", "front", "--", "wget", "-O", "-", "http://nobody:8080")
                                .err())
                .contains("Connection refused"));
        zone.kubectl("delete", "service", "nobody").succeeded();
    }

    private String fetch(String url) {
        return zone.statemesh("apps", "exec", "front", "--", "wget", "-q", "-O", "-", url)
                .out();
    }
}
