// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.prometheus;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import net.statemesh.machine.Tls;

/**
 * The distribution's Alertmanager on one control machine. It listens on loopback, forms no cluster, and has its own CA, so only Prometheus
 * and root can read or silence alerts.
 */
public record Alertmanager(ZoneFolder folder) {
    public static final String NAME = "alertmanager";
    public static final int PORT = 10_283;

    /** Prometheus follows this file, so it needs no restart when Alertmanager starts. */
    static final String TARGETS = "targets/alertmanager.json";

    private static final String PROGRAM = "prometheus-alertmanager";
    private static final RequiredPackage PACKAGE = new RequiredPackage(PROGRAM, List.of(PROGRAM), List.of("/usr/bin"));
    private static final String ADDRESS = "127.0.0.1:" + PORT;
    private static final String RECEIVER = "receiver.json";
    private static final String AUTHORITY = "alerts-ca.crt";
    private static final String CERTIFICATE = "alerts.crt";
    private static final String KEY = "alerts.key";

    /** Before version 0.26, it logs the URL of a webhook that fails, and the body of a response can repeat it. The filter outlives SIGTERM, so that the server can still log. */
    private static final String HIDING_URLS =
            "exec \"$@\" 2> >(trap '' TERM; exec sed -uE 's#https?://[^ \"]+#URL#g; s#(status code [0-9]+):.*#\\1#' >&2)";

    /** Services install no packages, so this prepares for a receiver that is set later. */
    public static void installIfAvailable(boolean mayInstall, Consumer<String> progress) {
        try {
            Host.requirePackages(List.of(PACKAGE), mayInstall, progress);
        } catch (StateMeshException e) {
            progress.accept("this machine cannot send alerts, because " + e.sentence());
        }
    }

    public static boolean isInstalled() {
        return PACKAGE.location("").isPresent();
    }

    public boolean hasReceiver() {
        return Files.exists(home().file(RECEIVER));
    }

    public boolean isEnabled() {
        return hasReceiver() && isInstalled();
    }

    /** Returns this machine's copy of the receiver. */
    public Optional<AlertReceiver> receiver() throws IOException {
        Path file = home().file(RECEIVER);
        return Files.exists(file) ? Optional.of(AlertReceiver.parse(Files.readAllBytes(file))) : Optional.empty();
    }

    /** Stores or deletes this machine's copy of the receiver, and tells Prometheus. */
    public void use(Optional<AlertReceiver> receiver) throws IOException {
        if (receiver.isPresent()) {
            home().create();
            home().write(RECEIVER, Json.text(receiver.get()));
        } else {
            Files.deleteIfExists(config());
            Files.deleteIfExists(home().file(RECEIVER));
        }
        preparePrometheus();
    }

    public Path config() {
        return home().file("alertmanager.yml");
    }

    public Path certificate() {
        return home().file(CERTIFICATE);
    }

    public void writeFiles(AlertTiming timing) throws IOException {
        for (String name : List.of(AUTHORITY, CERTIFICATE, KEY)) {
            home().write(name, Files.readString(new Prometheus(folder).home().file(name)));
        }
        home().requireClientsOf("alerts-ca", "alerts");
        home().write("alertmanager.yml", AlertmanagerConfig.of(receiver().orElseThrow(), timing));
    }

    /** Returns the command, which root runs. */
    public List<String> command() {
        return home().command(
                        "bash",
                        "--norc",
                        "-c",
                        HIDING_URLS,
                        NAME,
                        "/usr/bin/" + PROGRAM,
                        "--config.file=alertmanager.yml",
                        "--web.config.file=web.yml",
                        "--web.listen-address=" + ADDRESS,
                        "--cluster.listen-address=",
                        "--storage.path=data",
                        "--log.level=warn");
    }

    /** Returns why it does not respond. */
    public Optional<String> problem() {
        try {
            return api().problem();
        } catch (StateMeshException e) {
            return Optional.of(e.sentence());
        }
    }

    /** Raises an alert for this long. A duration of zero resolves it. */
    public void raise(Notification alert, Duration lifetime) throws IOException {
        Instant now = Instant.now();
        api().post(
                        "/api/v2/alerts",
                        Json.array()
                                .add(alert.toJson()
                                        .put("startsAt", now.toString())
                                        .put("endsAt", now.plus(lifetime).toString())));
    }

    /** Both sides use the CA's only certificate, and the CA's key is not kept. */
    void preparePrometheus() throws IOException {
        ServerFolder prometheus = new Prometheus(folder).home();
        if (Files.notExists(prometheus.file(AUTHORITY))) {
            CertificateAuthority authority = CertificateAuthority.create(
                    "StateMesh alerts", List.of(), ZonePki.AUTHORITY_VALIDITY, Clock.systemUTC(), new SecureRandom());
            Identity identity = authority.issue(
                    new Subject(NAME),
                    new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1"))),
                    Usage.CLIENT_AND_SERVER,
                    ZonePki.AUTHORITY_VALIDITY);
            prometheus.write(CERTIFICATE, PemFiles.text(identity.chain()));
            prometheus.write(KEY, PemFiles.text(identity.key()));
            prometheus.write(AUTHORITY, PemFiles.text(List.of(authority.certificate())));
        }
        Files.setPosixFilePermissions(
                Files.createDirectories(prometheus.file("targets")), PosixFilePermissions.fromString("rwxr-xr-x"));
        AtomicFile.write(
                prometheus.file(TARGETS),
                Json.bytes(isEnabled() ? List.of(Map.of("targets", List.of(ADDRESS))) : List.of()),
                AtomicFile.READABLE_BY_ALL);
    }

    private ServerApi api() {
        Identity identity = Identity.load(certificate(), home().file(KEY));
        return new ServerApi(
                ADDRESS,
                Tls.context(
                                "TLS",
                                Tls.keys(identity.key(), identity.chain()),
                                Tls.trust(PemFiles.readCertificates(home().file(AUTHORITY))))
                        .getSocketFactory());
    }

    private ServerFolder home() {
        return new ServerFolder(folder.root().resolve(NAME));
    }
}
