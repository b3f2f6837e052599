// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.cli.Environment;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Java reads the system store and ignores name constraints, so the CA is there only on request. */
class TrustTest {
    @TempDir
    Path home;

    @TempDir
    Path anchors;

    @BeforeEach
    void createAuthority() {
        CertificateAuthority authority = CertificateAuthority.create(
                "zone", List.of("local-1.example"), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        PemFiles.publishCertificates(home.resolve("ca.crt"), List.of(authority.certificate()));
    }

    @Test
    void rootLeavesTheSystemStoreAlone() throws IOException {
        assertThat(trust(true).add(false).places()).isEmpty();
        assertThat(anchors).isEmptyDirectory();
    }

    @Test
    void systemStoreHasTheAuthorityOnlyWhileItIsRequested() throws IOException {
        trust(true).add(true);
        assertThat(anchors).isNotEmptyDirectory();
        assertThat(trust(false).add(false).needsRoot()).isTrue();

        assertThat(trust(true).add(false).places())
                .map(TrustResult.Place::state)
                .containsExactly(TrustResult.State.REMOVED);
        assertThat(anchors).isEmptyDirectory();
    }

    private Trust trust(boolean root) throws IOException {
        Map<String, String> noPrograms =
                Map.of("PATH", Files.createDirectories(home.resolve("bin")).toString());
        return new Trust(
                home.resolve("ca.crt"),
                new Environment(
                        noPrograms, home, InputStream.nullInputStream(), System.out, System.err, false, false, false),
                Optional.of(new SystemStore(anchors, ".crt", List.of("true"))),
                root);
    }
}
