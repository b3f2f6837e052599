// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.SystemNames;
import net.statemesh.cli.Environment;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Kubeconfig;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.launcher.Main;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.prometheus.ReceiverStore;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Json;
import net.statemesh.machine.Parts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneAlertsCommandsTest {
    private static final String URL = "https://hooks.example.test/s3cret";

    private final Parts api = new Parts();
    private ZoneFolder folder;

    @BeforeEach
    void prepare(@TempDir Path root) {
        folder = new ZoneFolder(root);
    }

    @AfterEach
    void stop() {
        api.close();
    }

    @ParameterizedTest
    @CsvSource({
        "set, '', An empty receiver",
        "set --webhook-file=-, '', is empty",
        "set --webhook-file=-, ftp://example.test/s3cret, HTTP or HTTPS",
        "set --webhook-file=" + URL + ", '', does not exist",
        "set --email={{.}}@example.test --smtp=a:25, '', an address such as",
        "set --email=a@example.test --smtp=a:s3cret@mail:25, '', HOST:PORT",
        "set --email=a@example.test --smtp=a:25 --smtp-password-file=-, s3cret, --smtp-user"
    })
    void badInputIsRefusedWithoutItsSecrets(String arguments, String input, String message) {
        assertThat(run(arguments, input))
                .contains(message)
                .doesNotContain("s3cret")
                .endsWith("exit 1");
    }

    @Test
    void fileOfPowerShellIsRead() throws IOException {
        Path file = Files.writeString(
                folder.root().resolve("the hook"), "\uFEFF" + URL + "\r\n", StandardCharsets.UTF_16LE);

        assertThat(SecretLine.read(null, "--webhook-file", file)).isEqualTo(URL);
    }

    @Test
    @Tag("slow")
    void setWaitsForEveryMachineAndNamesThoseThatFail() throws IOException {
        ReceiverStore store = new ReceiverStore(startApi());
        assertThat(run("show", "")).contains("only a zone with control machines");
        ConfigMapBuilder members = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(SystemNames.NAMESPACE)
                .withName(ControlMembers.CONFIG_MAP)
                .endMetadata();
        Map<String, String> states =
                new ConcurrentHashMap<>(Map.of("a", "ready", "b", "ready", "c", "a package is missing"));
        states.keySet().forEach(name -> members.addToData(name, Json.text(new ControlMember(name, 1, "", ""))));
        store.client().resource(members.build()).create();
        api.keep(Daemon.start("machines", Set.of(KubernetesClientException.class), () -> {
            states.keySet()
                    .forEach(name -> store.status().ifPresent(status -> store.report(status, name, states.get(name))));
            return Duration.ofMillis(200);
        }));

        assertThat(run("set --webhook-file=-", URL + "-old"))
                .contains("c: a package is missing")
                .endsWith("exit 3");
        states.put("c", "ready");
        assertThat(run("set --webhook-file=-", "\uFEFF" + URL + "\r\n"))
                .doesNotContain("s3cret")
                .endsWith("exit 0");
        assertThat(store.read().webhook()).isEqualTo(URL);
        assertThat(run("show", "")).contains("Receiver: webhook\n", "c: ready");
        assertThat(run("remove", "") + run("show -o json", "")).contains("\"none\"");
    }

    private String run(String arguments, String input) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream both = new PrintStream(output, true, UTF_8);
        int code = Main.command(
                new Environment(
                        Map.of(),
                        folder.root(),
                        new ByteArrayInputStream(input.getBytes(UTF_8)),
                        both,
                        both,
                        false,
                        false,
                        false),
                ("zone alerts " + arguments + " --kubeconfig=" + folder.kubeconfig()).split(" "));
        return output.toString(UTF_8) + "exit " + code;
    }

    private KubernetesClient startApi() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(
                "zone", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        AlternativeNames loopback = new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1")));
        Identity identity = authority.issue(
                new Subject("admin", "system:masters"), loopback, Usage.CLIENT_AND_SERVER, Duration.ofDays(1));
        Path ca = folder.certificate(ZonePki.ZONE_CA);
        Path certificate = folder.certificate("admin");
        Path key = folder.key("admin");
        Files.createDirectories(folder.pki());
        authority.store(ca, folder.key(ZonePki.ZONE_CA));
        identity.store(certificate, key);
        String address = "127.0.0.1:" + FreePorts.one();
        new Kubeconfig("z", "admin", URI.create("https://" + address), authority.certificate(), identity, "default")
                .store(folder.kubeconfig());
        api.keep(ApiServer.start(new ApiServerConfig(
                folder.master(),
                List.of(address),
                certificate,
                key,
                ca,
                certificate,
                key,
                ca,
                new NodeLabels(List.of(), List.of()))));
        KubernetesClient client = api.keep(RoleClient.of("https://" + address, folder.pki(), "admin"));
        for (String name : List.of(SystemNames.NAMESPACE, GrantRoles.NAMESPACE)) {
            client.resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .serverSideApply();
        }
        return client;
    }
}
