// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.LauncherErrors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorityTest {
    @TempDir
    Path folder;

    @Test
    void zoneThatIsMadeAnewHasAnotherNameInStores() {
        Authority first = Authority.read(certificate("first.crt", "local-1.example"));
        Authority second = Authority.read(certificate("second.crt", "local-1.example"));
        assertThat(first.domains()).containsExactly("local-1.example");
        assertThat(first.name()).startsWith("statemesh-local-1.example-").isNotEqualTo(second.name());
    }

    @Test
    void authorityThatCouldVouchForAnySiteIsRefused() {
        assertThatThrownBy(() -> Authority.read(certificate("ca.crt")))
                .isInstanceOfSatisfying(
                        StateMeshException.class,
                        refused -> assertThat(refused.code()).isEqualTo(LauncherErrors.VOUCHES_FOR_ALL));
    }

    private Path certificate(String name, String... domains) {
        Path file = folder.resolve(name);
        PemFiles.publishCertificates(
                file,
                List.of(CertificateAuthority.create(
                                "test root",
                                List.of(domains),
                                Duration.ofDays(1),
                                Clock.systemUTC(),
                                new SecureRandom())
                        .certificate()));
        return file;
    }
}
