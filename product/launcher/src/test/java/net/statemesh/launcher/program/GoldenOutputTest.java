// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.bridge.service.DevBridge;
import net.statemesh.cluster.service.Service;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.folder.BillingRecord;
import net.statemesh.launcher.folder.ChainRecord;
import net.statemesh.launcher.folder.ChainRecord.ValidatorRecord;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.supervisor.ComponentSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Shows everything that the definitions of the components produce for each kind of zone, so that a review sees each change to it. Run the
 * test with {@code -Dregenerate=true} to accept a change.
 */
class GoldenOutputTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden");

    @TempDir
    Path root;

    private final List<String> lines = new ArrayList<>();

    @Test
    void localZone() throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        ZoneRecord zone = new ZoneRecord(
                "z",
                "statemesh.localhost",
                8443,
                8080,
                6440,
                64,
                "10.64.0.1:5000",
                new NetworkPlan(64, 1).nodes(),
                List.of());
        JsonFile.write(
                folder.chainJson(),
                ChainRecord.of(List.of(new ValidatorRecord("validator-1", 8545, 5050, 9640)))
                        .withElections(true));
        JsonFile.write(DevBridge.file(root), new DevBridge(8546, List.of(9001, 9002)));
        enableBillingAndRegion(folder);
        Site site = new Site(folder, zone);
        new ZonePki(folder, zone, Clock.systemUTC(), new SecureRandom()).ensure(Programs.identities(site));
        Programs.writeFiles(site);

        Launch launch = new Launch(site, new Product(Path.of("src/main/product"), Path.of("/java"), "lib/*"), "/bin");
        for (ComponentSpec spec : Programs.supervised(site, launch).components()) {
            lines.add(spec.name());
            add("command", List.of(String.join(" ", spec.command())));
            add("shares", Stream.ofNullable(spec.sharedProcess()).toList());
            add("needs", spec.needs());
            add("starts after", spec.startsAfter());
        }
        add("identity", Programs.identities(site));
        addFiles();

        assertGolden("local-zone.txt");
    }

    @Test
    void controlMachine() throws IOException {
        Files.writeString(root.resolve("control.json"), """
                {"format": 1, "phase": "CREATING", "behindNat": false, "range": "10.32.0.0/11", "ownChain": true, "binaries": "/nowhere", "peers": [],
                 "self": {"name": "control-1", "number": 1, "address": "192.0.2.1", "meshAddress": "10.32.0.1"},
                 "settings": {"name": "z", "domain": "example.test", "httpsPort": 443, "httpPort": 80, "registry": "192.0.2.1:5000", "nodes": "",
                              "chain": "http://10.32.0.1:8545"}}
                """);
        ZoneFolder folder = new ZoneFolder(root);
        enableBillingAndRegion(folder);
        List<ControlComponent> components = Programs.controlStages(ControlMachine.read(folder)).stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(ControlComponent::name))
                .toList();
        new ZonePki(folder, "z", "example.test", "https://192.0.2.1:6443", Clock.systemUTC(), new SecureRandom())
                .ensure(components.stream()
                        .flatMap(component -> component.identities().stream())
                        .toList());

        for (ControlComponent component : components) {
            add(component.configure());
            add("identity", component.identities());
            add("port", component.ports());
            add("backed up", component.backedUp());
            add("object", names(component.manifests()));
        }
        addFiles();

        assertGolden("control-machine.txt");
    }

    @Test
    void enrolledNode() throws IOException {
        NodePaths paths = new NodePaths(root.resolve("etc"), root.resolve("data"), root.resolve("kubelet"));
        PrivateFile.write(paths.towerConfig(), "{}");
        NodeFolder.State state = new NodeFolder.State(
                1,
                new ZoneProfile(
                        "prod",
                        "10.32.0.0/11",
                        Base64.getEncoder().encodeToString(new byte[32]),
                        List.of(new ZoneProfile.Control("192.0.2.1", "10.32.0.1")),
                        "192.0.2.1:5000",
                        List.of()),
                new NodeAssignment("id", "a", "10.32.4.1", "10.32.32.0/24", new Allocatable(4000, 8L << 30)));
        Placement.EnrolledNode node =
                new Placement.EnrolledNode(paths, state, Map.of("--allow-smtp", "true"), false, false);

        Programs.configure(node, true).forEach(this::add);
        add(
                "before the mesh connects",
                Programs.configure(node, false).stream().map(Service::name).toList());
        addFiles();

        assertGolden("enrolled-node.txt");
    }

    @Test
    void existingCluster() throws IOException {
        lines.addAll(names(
                Programs.pods(new ZoneSettings("z", "example.test", 443, 80, "registry.example.test"), "image:1")));

        assertGolden("existing-cluster.txt");
    }

    @Test
    void roles() throws IOException {
        new TreeMap<>(Programs.roles()).forEach((name, role) -> lines.add("run " + name + " " + role.usage()));

        assertGolden("roles.txt");
    }

    private static void enableBillingAndRegion(ZoneFolder folder) throws IOException {
        new BillingRecord(BillingRecord.FORMAT, "postgresql://billing:secret@127.0.0.1/ledger", "", true, null)
                .save(folder);
        RegionRecord.write(folder, "r", List.of());
    }

    private static List<String> names(List<HasMetadata> objects) {
        return objects.stream()
                .map(object -> object.getKind() + " " + object.getMetadata().getName())
                .toList();
    }

    private void add(Service service) {
        lines.add(service.name() + ": " + service.description());
        add("command", List.of(String.join(" ", service.command())));
        add("environment", service.environment().entrySet());
        add("unit", List.of(String.join(" ", service.unitSettings())));
    }

    private void add(String title, Collection<?> values) {
        values.forEach(value -> lines.add(("  " + title + ": " + value).stripTrailing()));
    }

    /** Lists the files with their modes, and shows the configuration that does not depend on this machine or on a key. */
    private void addFiles() throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = root.relativize(file).toString();
                if (!name.matches("pki/.*|control.json|.*\\.crt")) {
                    boolean isShown =
                            name.matches(".*\\.(json|yml)") && !name.matches(".*/(network|agent).json|.*mesh/.*");
                    lines.add(name + " " + PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                            + (isShown ? " " + Files.readString(file).strip().replaceAll("\\s+", " ") : ""));
                }
            }
        }
    }

    private void assertGolden(String name) throws IOException {
        String actual = (String.join("\n", lines) + "\n")
                .replace("src/main/product", "/product")
                .replace(root.toRealPath().toString(), "ROOT")
                .replace(Product.running().root() + "/", "/product/")
                .replaceAll("\"\\[::1]:\\d+\", ", "") // only on machines with IPv6
                .replaceAll("-----BEGIN[^\"]*", "CERTIFICATE")
                .replaceAll("\\p{XDigit}{64}", "DIGEST");
        if (Boolean.getBoolean("regenerate")) {
            Files.writeString(GOLDEN.resolve(name), actual);
        }
        assertThat(actual).isEqualTo(Files.readString(GOLDEN.resolve(name)));
    }
}
