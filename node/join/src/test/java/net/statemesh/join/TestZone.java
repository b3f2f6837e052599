// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.join.grant.Bonds;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.join.grant.NodeAdministration;
import net.statemesh.join.protocol.EdgeProfile;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.join.server.EdgeEnrollment;
import net.statemesh.join.server.Enrollment;
import net.statemesh.join.server.EnrollmentAuthorities;
import net.statemesh.join.server.EnrollmentServer;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Parts;

/** An API server and two enrollment services on loopback. The services have only the permissions of {@link GrantRoles}. */
final class TestZone implements AutoCloseable {
    static final ZoneProfile PROFILE = new ZoneProfile(
            "prod",
            "10.32.0.0/11",
            "",
            List.of(new ZoneProfile.Control("127.0.0.1", "10.32.0.1")),
            "127.0.0.1:5000",
            List.of());

    final CertificateAuthority authority = authority(Clock.systemUTC());
    final CertificateAuthority publicAuthority = authority(Clock.systemUTC());
    final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    final AtomicReference<Bonds> chain = new AtomicReference<>();
    final KubernetesClient administrator;
    final NodeAdministration nodes;
    final List<URI> servers;

    private final Parts parts = new Parts();
    private final String api;

    TestZone(Path folder) throws Exception {
        Path certificate = folder.resolve("server.crt");
        Path key = folder.resolve("server.key");
        Path ca = folder.resolve("ca.crt");
        serverIdentity(authority).store(certificate, key);
        PemFiles.writeCertificates(ca, List.of(authority.certificate()));
        api = "127.0.0.1:" + FreePorts.one();
        parts.keep(ApiServer.start(new ApiServerConfig(
                folder.resolve("api"),
                List.of(api),
                certificate,
                key,
                ca,
                certificate,
                key,
                ca,
                new NodeLabels(List.of(), List.of()))));
        administrator = clientOf("system:masters");
        administrator
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(SystemNames.NAMESPACE)
                        .endMetadata()
                        .build())
                .serverSideApply();
        GrantRoles.all().forEach(object -> administrator.resource(object).create());
        administrator
                .resource(new ZoneSettings("prod", "example.test", 443, 80, "").toConfigMap())
                .create();
        nodes = new NodeAdministration(administrator, now::get);
        servers = List.of(serve(authority, GrantRoles.ENROLLMENT_GROUP), serve(authority, GrantRoles.ENROLLMENT_GROUP));
    }

    static CertificateAuthority authority(Clock clock) {
        return CertificateAuthority.create("zone", List.of(), Duration.ofDays(30), clock, new SecureRandom());
    }

    KubernetesClient clientOf(String group) {
        Identity identity =
                authority.issue(new Subject("test", group), AlternativeNames.NONE, Usage.CLIENT, Duration.ofDays(1));
        return parts.keep(new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl("https://" + api)
                        .withCaCertData(base64(PemFiles.text(List.of(authority.certificate()))))
                        .withClientCertData(base64(PemFiles.text(identity.chain())))
                        .withClientKeyData(base64(PemFiles.text(identity.key())))
                        .withClientKeyAlgo("EC")
                        .build())
                .build());
    }

    /** Starts an enrollment service with a certificate of {@code issuer} and the permissions of {@code group}. */
    URI serve(CertificateAuthority issuer, String group) throws Exception {
        Identity identity = serverIdentity(issuer);
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry(
                "server", identity.key(), new char[0], identity.chain().toArray(X509Certificate[]::new));
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), new TrustManager[0], null);
        KubernetesClient client = clientOf(group);
        EdgeEnrollment edges = new EdgeEnrollment(
                client, publicAuthority, () -> new EdgeProfile.Secrets("00", "europe", "keys"), now::get);
        Enrollment enrollment = new Enrollment(
                client,
                EnrollmentAuthorities.of(authority),
                () -> PROFILE,
                now::get,
                Optional.of(edges),
                key -> chain.get().of(key));
        parts.keep(enrollment.followGrants(_ -> {}));
        return URI.create("https://127.0.0.1:"
                + parts.keep(new EnrollmentServer(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), tls, enrollment))
                        .port());
    }

    void advance(Duration duration) {
        now.updateAndGet(time -> time.plus(duration));
    }

    private static Identity serverIdentity(CertificateAuthority issuer) {
        return issuer.issue(
                new Subject("server"),
                new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1"))),
                Usage.CLIENT_AND_SERVER,
                Duration.ofDays(1));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Override
    public void close() {
        parts.close();
    }
}
