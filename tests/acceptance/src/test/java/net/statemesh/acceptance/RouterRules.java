// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.Collections;
import net.statemesh.load.SteadyRequests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a customer tells the router with {@code deploy}. */
abstract class RouterRules extends ZoneSubject<Zone> {
    private static final int REQUESTS = 200;

    RouterRules(Zone zone) {
        super(zone);
    }

    private String status(String url) {
        return zone.curl(url, "-o", "/dev/null", "-w", "%{http_code}").succeeded();
    }

    @Test
    void ownerSeesWhomARuleRefusesAndTakesItAway(@TempDir Path folder) {
        ok("apps", "deploy", "club", "--path", site(folder, "members"), "--rule", "allowFrom=192.0.2.0/24");
        String url = zone.url("club");

        assertThat(status(url)).isEqualTo("403");
        await().untilAsserted(() -> assertThat(ok("apps", "traffic", "club")).contains("allowFrom"));

        ok("apps", "deploy", "club", "--rule", "allowFrom=", "--rule", "limits.perMinute=3");
        await().untilAsserted(() ->
                assertThat(zone.curl(url, "-i").succeeded()).contains(" 429").containsIgnoringCase("retry-after: "));
        await().untilAsserted(() -> assertThat(ok("apps", "traffic", "club")).contains("perMinute"));
        delete("club");
    }

    @Test
    void canaryGetsItsShareUntilItIsPromoted(@TempDir Path folder) throws InterruptedException {
        ok("apps", "deploy", "news", "--path", site(folder, "old\n"), "--replicas", "2");
        String url = zone.url("news");
        try (SteadyRequests requests = zone.requests(url)) {
            ok("apps", "deploy", "news", "--path", site(folder, "new\n"), "--canary", "20");
            await().untilAsserted(() -> assertThat(newPages(url)).isBetween(REQUESTS / 10, REQUESTS * 3 / 10));

            ok("apps", "promote", "news");
            await().untilAsserted(() -> assertThat(newPages(url)).isEqualTo(REQUESTS));
            requests.finish();
            assertThat(requests.failures()).isEmpty();
        }
        delete("news");
    }

    private int newPages(String url) {
        return Collections.frequency(
                zone.curl(url + "/?[1-" + REQUESTS + "]", "-f")
                        .succeeded()
                        .lines()
                        .toList(),
                "new");
    }
}
