// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Locale;
import net.statemesh.api.ControlAddresses;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Kubeconfig;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.machine.AtomicFile;

/** A control machine: its zone folder, and the record from which its components are configured. */
public record ControlMachine(ZoneFolder folder, ControlRecord record) {
    public static final Path FOLDER = Path.of("/var/lib/statemesh/zone");
    public static final int API_PORT = 6443;
    public static final int REGISTRY_PORT = ControlAddresses.REGISTRY_PORT;
    public static final int CHAIN_PORT = 8545;

    /** The API server as the machine's own processes reach it. */
    public static final String LOCAL_API = "https://127.0.0.1:" + API_PORT;

    public static boolean isIn(ZoneFolder folder) {
        return Files.exists(folder.root().resolve(ControlRecord.FILE));
    }

    public static ControlMachine read(ZoneFolder folder) throws IOException {
        Path file = folder.root().resolve(ControlRecord.FILE);
        return new ControlMachine(
                folder,
                JsonFile.read(file, ControlRecord.class)
                        .orElseThrow(() -> new StateMeshException(
                                ClusterErrors.NOT_A_CONTROL_MACHINE,
                                "this machine is not a control machine of a zone.",
                                List.of(file + " does not exist"),
                                List.of(
                                        "run the command on a control machine",
                                        "or create a zone: statemesh zone create --help"))));
    }

    /** Returns the first label of the host name, which is the default name of a control machine. */
    public static String hostName() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/hostname"))
                .strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("\\..*", "");
    }

    /** Stores a record, and returns the machine that it describes. */
    public ControlMachine save(ControlRecord next) throws IOException {
        JsonFile.write(folder.root().resolve(ControlRecord.FILE), next);
        return new ControlMachine(folder, next);
    }

    public String name() {
        return record.self().name();
    }

    public int number() {
        return record.self().number();
    }

    public String address() {
        return record.self().address();
    }

    public String meshAddress() {
        return record.self().meshAddress();
    }

    public ZoneSettings settings() {
        return record.settings();
    }

    public ZoneAddresses addresses() {
        return ZoneAddresses.parse(ZoneAddresses.SETTING, record.range());
    }

    public EtcdServer etcd() {
        return new EtcdServer(Path.of(record.binaries()), home("etcd"), folder.pki(), name(), address());
    }

    KubernetesServers kubernetes() {
        return new KubernetesServers(
                Path.of(record.binaries()), home("kubernetes"), privateFolder(folder.pki()), ZonePki.ZONE_CA);
    }

    /** Opens a client of the local API server with all permissions. */
    public KubernetesClient administrator() {
        return RoleClient.of(LOCAL_API, folder.pki(), ZoneIdentity.ADMIN.name());
    }

    /** Throws if an operation other than {@code resumed} was interrupted on this machine. */
    public void requireFinishedOr(ControlRecord.Phase resumed) {
        if (record.phase() != resumed && record.phase() != ControlRecord.Phase.ESTABLISHED) {
            throw new StateMeshException(
                    ClusterErrors.MACHINE_IN_USE,
                    "'zone " + record.phase().command + "' has not finished on this machine.",
                    "run that command again to resume",
                    "or start over: statemesh zone control reset");
        }
    }

    /** Throws if a repeated command names another value for something that is fixed. */
    public void requireUnchanged(String field, String given, String present) {
        if (!given.equals(present)) {
            throw new StateMeshException(
                    ClusterErrors.MACHINE_IN_USE,
                    field + " is '" + given + "', but this control machine of zone "
                            + settings().name() + " has '" + present + "', which cannot be changed.",
                    "repeat the command with the existing value",
                    "or start over: statemesh zone control reset");
        }
    }

    public ControlVersions versions() {
        return ControlVersions.in(Path.of(record.binaries()));
    }

    /** Returns the address of this machine's registry. Image names keep that of the zone's first machine. */
    public String registry() {
        return address() + ":" + REGISTRY_PORT;
    }

    /** Returns a component's private folder, and creates it if necessary. */
    public Path home(String component) {
        return privateFolder(folder.root().resolve(component));
    }

    /** Returns the folder whose files are copied to joining control machines and included in backups. */
    public Path sharedSecrets() {
        return privateFolder(folder.pki().resolve("shared"));
    }

    private static Path privateFolder(Path path) {
        try {
            return Files.createDirectories(path, PosixFilePermissions.asFileAttribute(AtomicFile.PROGRAM));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the kubeconfig with which an identity reaches the local API server, and returns its path. */
    public Path kubeconfig(String identity) {
        Path file = folder.pki().resolve(identity + ".kubeconfig");
        List<X509Certificate> trusted = PemFiles.readCertificates(folder.certificate(ZonePki.ZONE_CA));
        new Kubeconfig(
                        settings().name(),
                        identity,
                        URI.create(LOCAL_API),
                        trusted.getFirst(),
                        Identity.load(folder.certificate(identity), folder.key(identity)),
                        "default")
                .store(file, trusted);
        return file;
    }
}
