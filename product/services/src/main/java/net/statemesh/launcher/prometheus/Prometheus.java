// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.machine.AtomicFile;

/** The distribution's Prometheus, configured for one zone. It runs as the user {@code prometheus}, and accepts queries only from the master. */
public record Prometheus(ZoneFolder folder) {
    public static final String NAME = "prometheus";
    public static final int PORT = 10_278;

    /** The master's client certificate. It is self-signed, because every node has a certificate of the zone CA. */
    static final String CLIENT = "prometheus-client";

    static final String USER = "statemesh:prometheus";
    static final int SCRAPE_SECONDS = 15;
    static final int RETENTION_DAYS = 15;

    private static final RequiredPackage PACKAGE = new RequiredPackage(NAME, List.of(NAME), List.of("/usr/bin"));

    /** The user may be unable to enter the zone folder, so the process sees its files here, in a private mount namespace. */
    private static final String MOUNT_POINT = "/var/lib/prometheus";

    private static final String START = "mount --bind \"$0\" " + MOUNT_POINT + " && cd " + MOUNT_POINT
            + " && chown -h prometheus: data *.yml *.crt *.key"
            + " && exec setpriv --reuid=prometheus --regid=prometheus --clear-groups --no-new-privs \"$@\"";

    /** Turns the metrics history on if the package is or can be installed. A zone works without it. */
    public void enableIfAvailable(boolean mayInstall, Consumer<String> progress) throws IOException {
        try {
            Host.requirePackages(List.of(PACKAGE), mayInstall, progress);
            Files.createDirectories(home());
        } catch (StateMeshException e) {
            progress.accept("the zone keeps no metrics history, because " + e.sentence());
        }
    }

    public boolean isEnabled() {
        return Files.isDirectory(home()) && PACKAGE.location("").isPresent();
    }

    /** Adds the identity that Prometheus and the master use with each other, if the history is enabled. */
    public List<ZoneIdentity> withIdentity(String address, List<ZoneIdentity> others) {
        ZoneIdentity own =
                new ZoneIdentity(NAME, new Subject(USER), Usage.CLIENT_AND_SERVER, List.of(), List.of(address));
        return isEnabled() ? Stream.concat(others.stream(), Stream.of(own)).toList() : others;
    }

    public Path config() {
        return home().resolve("prometheus.yml");
    }

    /** Configures it to scrape {@link ApplicationMetrics} at the IP addresses in {@code masters}. */
    public void writeFiles(String address, List<String> masters) throws IOException {
        Files.createDirectories(home().resolve("data"), PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        Files.setPosixFilePermissions(home(), PosixFilePermissions.fromString("rwx--x--x"));
        write("address", address);
        write("ca.crt", Files.readString(folder.certificate(ZonePki.ZONE_CA)));
        write("tls.crt", Files.readString(folder.certificate(NAME)));
        CertificateAuthority.loadOrCreate(
                folder.certificate(CLIENT),
                folder.key(CLIENT),
                "StateMesh metrics queries",
                List.of(),
                ZonePki.AUTHORITY_VALIDITY,
                Clock.systemUTC(),
                new SecureRandom());
        write("client.crt", Files.readString(folder.certificate(CLIENT)));
        write("tls.key", Files.readString(folder.key(NAME)));
        write("web.yml", """
    tls_server_config:
      cert_file: tls.crt
      key_file: tls.key
      client_auth_type: RequireAndVerifyClientCert
      client_ca_file: client.crt
    """);
        write("prometheus.yml", """
    scrape_configs:
      - job_name: applications
        scrape_interval: %ds
        scheme: https
        tls_config: {ca_file: ca.crt, cert_file: tls.crt, key_file: tls.key}
        static_configs:
          - targets: %s
    """.formatted(
                        SCRAPE_SECONDS,
                        masters.stream()
                                .map(master -> "'" + master + ":" + ApplicationMetrics.PORT + "'")
                                .toList()));
    }

    /** The command, which root runs. */
    public List<String> command(String address) {
        return List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                START,
                home().toString(),
                "/usr/bin/prometheus",
                "--config.file=prometheus.yml",
                "--web.config.file=web.yml",
                "--web.listen-address=" + address + ":" + PORT,
                "--storage.tsdb.path=data",
                "--storage.tsdb.retention.time=" + RETENTION_DAYS + "d",
                "--storage.tsdb.retention.size=10GB",
                "--query.max-concurrency=4",
                "--query.max-samples=5000000",
                "--query.timeout=20s",
                "--log.level=warn");
    }

    String address() throws IOException {
        return Files.readString(home().resolve("address"));
    }

    /** Prometheus reads its TLS files for each connection, so an unchanged file must keep its owner. */
    private void write(String name, String text) throws IOException {
        Path file = home().resolve(name);
        if (Files.notExists(file) || !Files.readString(file).equals(text)) {
            AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), AtomicFile.OWNER_ONLY);
        }
    }

    private Path home() {
        return folder.root().resolve(NAME);
    }
}
