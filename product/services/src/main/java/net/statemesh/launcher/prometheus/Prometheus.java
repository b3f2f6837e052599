// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.machine.Json;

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

    /** Turns the metrics history on if the package is or can be installed. A zone works without it. */
    public void enableIfAvailable(boolean mayInstall, Consumer<String> progress) throws IOException {
        try {
            Host.requirePackages(List.of(PACKAGE), mayInstall, progress);
            Files.createDirectories(home().path());
        } catch (StateMeshException e) {
            progress.accept("the zone keeps no metrics history, because " + e.sentence());
        }
    }

    public boolean isEnabled() {
        return Files.isDirectory(home().path()) && PACKAGE.location("").isPresent();
    }

    /** Adds the identity that Prometheus and the master use with each other, if the history is enabled. */
    public List<ZoneIdentity> withIdentity(String address, List<ZoneIdentity> others) {
        ZoneIdentity own =
                new ZoneIdentity(NAME, new Subject(USER), Usage.CLIENT_AND_SERVER, List.of(), List.of(address));
        return isEnabled() ? Stream.concat(others.stream(), Stream.of(own)).toList() : others;
    }

    public Path config() {
        return home().file("prometheus.yml");
    }

    public Path rules() {
        return home().file(AlertRules.FILE);
    }

    /** Configures it to scrape {@link ApplicationMetrics} at the IP addresses in {@code masters}. */
    public void writeFiles(String address, List<String> masters) throws IOException {
        writeFiles(address, masters, "");
    }

    /** Also configures the alerting rules. */
    public void writeFiles(String address, List<String> masters, AlertRules rules, AlertTiming timing)
            throws IOException {
        home().create();
        home().write(AlertRules.FILE, AlertRules.text(timing));
        new Alertmanager(folder).preparePrometheus();
        writeFiles(address, masters, rules.configuration(timing));
    }

    private void writeFiles(String address, List<String> masters, String alerting) throws IOException {
        ServerFolder home = home();
        home.create();
        home.write("address", address);
        home.write("ca.crt", Files.readString(folder.certificate(ZonePki.ZONE_CA)));
        home.write("tls.crt", Files.readString(folder.certificate(NAME)));
        CertificateAuthority.loadOrCreate(
                folder.certificate(CLIENT),
                folder.key(CLIENT),
                "StateMesh metrics queries",
                List.of(),
                ZonePki.AUTHORITY_VALIDITY,
                Clock.systemUTC(),
                new SecureRandom());
        home.write("client.crt", Files.readString(folder.certificate(CLIENT)));
        home.write("tls.key", Files.readString(folder.key(NAME)));
        home.requireClientsOf("client", "tls");
        home.write(
                "prometheus.yml",
                """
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
                                                .toList())
                        + alerting);
    }

    /** The command, which root runs. */
    public List<String> command(String address) {
        return home().command(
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

    /** Returns why it does not respond. */
    public Optional<String> problem() {
        try {
            return api().problem();
        } catch (IOException | StateMeshException e) {
            return Optional.of("its files cannot be read: " + e.getMessage());
        }
    }

    /** Returns the pending and firing alerts. */
    public List<JsonNode> alerts() throws IOException {
        return Json.standard()
                .readTree(api().get("/api/v1/alerts"))
                .at("/data/alerts")
                .valueStream()
                .toList();
    }

    private ServerApi api() throws IOException {
        return new ServerApi(
                address() + ":" + PORT, MutualTls.of(folder, CLIENT).getSocketFactory());
    }

    String address() throws IOException {
        return Files.readString(home().file("address"));
    }

    ServerFolder home() {
        return new ServerFolder(folder.root().resolve(NAME));
    }
}
