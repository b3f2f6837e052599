// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What browsers and other programs make of an application's address before and after {@code statemesh trust}. */
abstract class TrustedAddress extends ZoneSubject<Zone> {
    private static final String PAGE = "Hello from StateMesh";

    @TempDir
    Path profile;

    TrustedAddress(Zone zone) {
        super(zone);
    }

    @AfterEach
    final void trustNobody() {
        zone.admin().ok("trust", "--remove");
    }

    @Test
    void browserShowsThePageOnceTheZoneIsTrusted() {
        String url = zone.url(Zone.EXAMPLE);
        assertThat(chromium(url).out()).doesNotContain(PAGE);
        zone.admin().ok("trust");
        assertThat(chromium(url).succeeded()).contains(PAGE);
    }

    @Test
    void otherProgramsTrustTheZoneUntilThatIsTakenBack() {
        String url = zone.url(Zone.EXAMPLE);
        zone.admin().ok("trust", "--system");
        assertThat(zone.shell().run("curl", "-sS", url).succeeded()).contains(PAGE);
        zone.admin().ok("trust", "--remove");
        assertThat(zone.shell().run("curl", "-sS", url).err()).contains("certificate");
    }

    /** No option here lets a certificate pass. */
    private Shell.Result chromium(String url) {
        return zone.shell()
                .run(
                        "chromium",
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        "--no-first-run",
                        "--user-data-dir=" + profile,
                        "--dump-dom",
                        url);
    }
}
