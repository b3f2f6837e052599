// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Commands;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.Services;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.Engine;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.host.SharedServices;
import net.statemesh.launcher.power.NamespaceMachine;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.status.StatusSource;
import net.statemesh.launcher.supervisor.SupervisorProcess;
import net.statemesh.machine.AtomicFile;
import net.statemesh.machine.Json;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Collects the health report, the listed fields of some API objects, and the logs of the zone's components. It copies no other file, and
 * everything passes {@link Redaction}.
 */
public final class SupportBundle {
    private static final int LOG_LINES = 2_000;
    private static final int LOG_BYTES = 1 << 20;
    private static final List<String> METADATA =
            List.of("/metadata/namespace", "/metadata/name", "/metadata/creationTimestamp");

    private record Kind(String name, String path, List<String> fields) {}

    /** The specs and status messages of workloads are missing, because they quote variables and customers' logs. */
    private static final List<Kind> KINDS = List.of(
            new Kind(
                    "nodes",
                    ApiPaths.nodes(),
                    List.of(
                            "/spec/unschedulable",
                            "/spec/taints",
                            "/status/conditions",
                            "/status/allocatable",
                            "/status/nodeInfo")),
            new Kind("projects", ApiPaths.projects(), List.of("/spec/quota", "/status/phase", "/status/usage")),
            new Kind(
                    "applications",
                    ApiPaths.allApplications(),
                    List.of("/status/phase", "/status/replicas", "/status/readyReplicas")),
            new Kind(
                    "volumes",
                    ApiPaths.volumes(""),
                    List.of("/status/claim", "/status/phase", "/status/sizeBytes", "/status/copies")));

    private interface Step {
        void run() throws IOException;
    }

    private final Map<String, String> entries = new TreeMap<>();
    private final List<String> omissions = new ArrayList<>();

    private SupportBundle() {}

    /** Continues after a part fails, because a broken zone needs the bundle most. */
    public static SupportBundle of(StatusSource source) throws IOException {
        SupportBundle bundle = new SupportBundle();
        bundle.entries.put(
                "version.txt",
                "StateMesh %s %s%nJava %s%nLinux %s%nCollected at %s"
                        .formatted(
                                Commands.VERSION,
                                Product.running().version(),
                                Runtime.version(),
                                System.getProperty("os.version"),
                                Instant.now()));
        Step status = () -> bundle.json("status", Json.tree(source.report()));
        switch (source) {
            case StatusSource.Local(ZoneFolder folder) -> {
                ZoneRecord zone = ZoneRecord.in(folder);
                bundle.attempt("status", status);
                bundle.attempt("logs", () -> bundle.localLogs(new Site(folder, zone)));
                bundle.objects(administrator(folder));
            }
            case StatusSource.Control(ZoneFolder folder) -> {
                bundle.attempt("status", status);
                bundle.attempt("logs", bundle::hostLogs);
                bundle.objects(administrator(folder));
            }
            case StatusSource.Machine _ -> {
                bundle.attempt("status", status);
                bundle.attempt("logs", bundle::hostLogs);
            }
            case StatusSource.Remote(Supplier<ApiClient> clients) -> {
                status.run();
                bundle.objects(clients);
                bundle.omissions.add("logs: Run the command on a machine of the zone to collect its logs.");
            }
        }
        return bundle;
    }

    /** Returns what could not be collected, and why. */
    public List<String> omissions() {
        return List.copyOf(omissions);
    }

    /** Writes a tar.gz file that only its owner can read. */
    public void write(Path file) throws IOException {
        entries.put("omissions.txt", String.join("\n", omissions));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Map.Entry<String, String> each : entries.entrySet()) {
                byte[] content = (each.getValue() + "\n").getBytes(StandardCharsets.UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry("statemesh-support/" + each.getKey());
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        AtomicFile.write(file, bytes.toByteArray(), AtomicFile.OWNER_ONLY);
    }

    private static Supplier<ApiClient> administrator(ZoneFolder folder) {
        return () -> new ApiClient(Kubeconfig.read(folder.kubeconfig()), StatusSource.TIMEOUT);
    }

    private void objects(Supplier<ApiClient> clients) {
        attempt("objects", () -> {
            try (ApiClient api = clients.get()) {
                for (Kind kind : KINDS) {
                    json(
                            kind.name(),
                            Json.array()
                                    .addAll(api.list(kind.path()).stream()
                                            .map(object -> fields(kind, object))
                                            .toList()));
                }
            }
        });
    }

    private static JsonNode fields(Kind kind, JsonNode object) {
        ObjectNode kept = Json.object();
        Stream.concat(METADATA.stream(), kind.fields().stream())
                .filter(field -> !object.at(field).isMissingNode())
                .forEach(field -> kept.set(field.substring(field.lastIndexOf('/') + 1), object.at(field)));
        return kept;
    }

    private void localLogs(Site site) throws IOException {
        if (Engine.of(site.folder()) == Engine.KUBERNETES) {
            for (NamespaceMachine machine : NamespaceMachine.all(site.folder(), site.zone())) {
                logFiles(
                        machine.name() + "/",
                        machine.services(),
                        names(SharedServices.installedIn(machine.services().root()))::contains);
            }
        } else {
            logFiles("", site.folder(), Programs::isComponent);
        }
    }

    private void logFiles(String prefix, ZoneFolder folder, Predicate<String> isComponent) {
        attempt("logs/" + prefix, () -> {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.logs(), "*.log")) {
                for (Path file : files) {
                    String name = String.valueOf(file.getFileName()).replaceFirst("\\.log$", "");
                    if (isComponent.test(name)) {
                        attempt(prefix + name, () -> log(prefix + name, tail(file)));
                    }
                }
            }
        });
    }

    private void hostLogs() throws IOException {
        Services services = Host.services();
        for (String name : names(services.installed())) {
            attempt(name, () -> log(name, services.log(name, LOG_LINES)));
        }
    }

    private static Set<String> names(List<Service> services) {
        Set<String> names = new TreeSet<>(Set.of(SupervisorProcess.NAME));
        for (Service service : services) {
            names.add(service.name());
            SharedProcess.of(service).ifPresent(process -> names.add(process.role()));
        }
        return names;
    }

    /** Drops a partial first line, whose secret could have lost its label. */
    private static List<String> tail(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            long skipped = Math.max(0, Files.size(file) - LOG_BYTES);
            in.skipNBytes(skipped);
            List<String> lines = new String(in.readNBytes(LOG_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .skip(skipped > 0 ? 1 : 0)
                    .toList();
            return lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size());
        }
    }

    private void log(String name, List<String> lines) {
        entries.put("logs/" + name + ".log", Redaction.of(String.join("\n", lines)));
    }

    private void json(String name, JsonNode tree) {
        entries.put(name + ".json", Json.indented(Redaction.of(tree)));
    }

    private void attempt(String part, Step step) {
        try {
            step.run();
        } catch (IOException | UncheckedIOException | StateMeshException e) {
            omissions.add(part + ": "
                    + Redaction.of(e instanceof StateMeshException known ? known.sentence() : e.toString()));
        }
    }
}
