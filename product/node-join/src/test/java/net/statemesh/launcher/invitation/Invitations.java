// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;

/** Invitations for tests. */
public final class Invitations {
    public static final String SECRET = "0123456789abcdef";
    public static final Identity AUTHORITY = CertificateAuthority.create(
                    "cluster", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom())
            .identity();

    private Invitations() {}

    public static Invitation toProd() {
        return new Invitation(
                "prod",
                Invitation.Agent.KUBELET,
                URI.create("https://api.example.net:6443"),
                new ClusterAuthority(PemFiles.text(AUTHORITY.chain())),
                new BootstrapToken("abcdef", SECRET),
                Instant.parse("2030-01-31T12:00:00Z"),
                List.of(URI.create("http://chain.example.net:8545")),
                "images.example.net:5000",
                Map.of("statemesh.net/zone", "prod"),
                List.of("10.96.0.10", "fd00::a"),
                true);
    }
}
