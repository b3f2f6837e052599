// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.registry;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.images.Registry;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.image.OnDemandImages;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.prometheus.MetricsHistory;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.machine.DiskReserve;
import net.statemesh.zone.install.RegistryRoles;

/** Connects the registry with its token service, which runs in the master's process. */
public final class RegistryTokens implements AutoCloseable {
    /** On the zone's underlay address. */
    public static final int PORT = 10_280;

    /** With it the token service calls the API server. */
    public static final ZoneIdentity REVIEWER = new ZoneIdentity(
            "registry-auth", new Subject(RegistryRoles.TOKEN_SERVICE_USER), Usage.CLIENT, List.of(), List.of());

    private static final String SIGNER = "registry-token";
    private static final String SIGNER_NAME = "StateMesh registry tokens";

    private final ApiClient api;
    private final TokenService service;
    private final Daemon enforcement;

    /** @param serverIdentity the name of a server certificate that is valid for {@code address} */
    public RegistryTokens(
            ZoneFolder folder, String serverIdentity, InetSocketAddress address, String apiUrl, String registry)
            throws IOException {
        this(folder, serverIdentity, address, apiUrl, registry, spareBytes(folder, _ -> DiskReserve.MIN_BYTES));
    }

    /** @param spareBytes the free disk space that the images of projects may take */
    public RegistryTokens(
            ZoneFolder folder,
            String serverIdentity,
            InetSocketAddress address,
            String apiUrl,
            String registry,
            LongSupplier spareBytes)
            throws IOException {
        api = new ApiClient(new Kubeconfig(
                URI.create(apiUrl),
                REVIEWER.name(),
                Files.readString(folder.certificate(ZonePki.ZONE_CA)),
                Files.readString(folder.certificate(REVIEWER.name())),
                Files.readString(folder.key(REVIEWER.name())),
                null));
        ImageQuotas quotas = new ImageQuotas(folder.registryImages(), api, spareBytes, Clock.systemUTC());
        try {
            service = new TokenService(
                    address,
                    MutualTls.of(folder, serverIdentity),
                    signingKey(folder),
                    api,
                    registry,
                    Clock.systemUTC(),
                    quotas);
            service.serveHistory(new MetricsHistory(new Prometheus(folder), Clock.systemUTC()));
        } catch (IOException | RuntimeException e) {
            api.close();
            throw e;
        }
        enforcement = Daemon.start("image-quotas", Set.of(IOException.class), quotas::enforce);
    }

    /** Measures the registry's free space beyond a reserve, which is a function of the disk's size. */
    public static LongSupplier spareBytes(ZoneFolder folder, LongUnaryOperator reserve) {
        return () -> {
            File disk = (Files.exists(folder.registryImages()) ? folder.registryImages() : folder.root()).toFile();
            return disk.getUsableSpace() - reserve.applyAsLong(disk.getTotalSpace());
        };
    }

    public RegistryTokens serving(OnDemandImages images) {
        service.serveImages(images);
        return this;
    }

    public int port() {
        return service.port();
    }

    /** The {@code auth} section of the registry's configuration. Creates the signing key if the zone has none yet. */
    public static String configuration(ZoneFolder folder, String hostAndPort) {
        signingKey(folder);
        return """
                auth:
                  token:
                    realm: "https://%s%s"
                    service: "%s"
                    issuer: "%s"
                    rootcertbundle: "%s"
                """.formatted(
                hostAndPort, TokenService.PATH, Registry.ZONE_SERVICE, TokenService.ISSUER, folder.certificate(SIGNER));
    }

    /** Replaces the signing key once for each rotation. The registry and the token service must then restart. */
    public static void replaceSigningKey(ZoneFolder folder, String rotation) {
        String name = SIGNER_NAME + " " + rotation;
        Path file = folder.certificate(SIGNER);
        if (Files.notExists(file)
                || !Subject.of(PemFiles.readCertificates(file).getFirst())
                        .commonName()
                        .equals(name)) {
            CertificateAuthority.create(
                            name, List.of(), ZonePki.AUTHORITY_VALIDITY, Clock.systemUTC(), new SecureRandom())
                    .store(file, folder.key(SIGNER));
        }
    }

    /** It is self-signed: if the registry trusted the zone CA for tokens, every node could sign its own. */
    private static Identity signingKey(ZoneFolder folder) {
        return CertificateAuthority.loadOrCreate(
                        folder.certificate(SIGNER),
                        folder.key(SIGNER),
                        SIGNER_NAME,
                        List.of(),
                        ZonePki.AUTHORITY_VALIDITY,
                        Clock.systemUTC(),
                        new SecureRandom())
                .identity();
    }

    @Override
    public void close() {
        enforcement.close();
        service.close();
        api.close();
    }
}
