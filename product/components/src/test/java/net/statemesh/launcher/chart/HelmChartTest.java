// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import com.marcnuri.helm.TemplateCommand;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.launcher.program.Programs;
import net.statemesh.zone.install.IsolationTestPolicy;
import net.statemesh.zone.install.StorageSettings;
import net.statemesh.zone.install.VolumeManifests;
import net.statemesh.zone.install.ZoneManifests;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Helm itself is the judge. */
class HelmChartTest {
    private static final String IMAGE = "registry.example.net:5000/statemesh/zone:1";
    private static final String PUBLIC = """
            udpPorts: 20000-20002
            tcpPorts: 22000-22001
            dnsPort: 53
            addresses: [192.0.2.1, 192.0.2.2]
            nameServers: 192.0.2.53
            acme: [https://acme.example.net/directory]
            acmeRoots: "two\\nlines"
            caa: [ca.example]
            resolver: 192.0.2.9:53
            proxyFrom: [10.0.0.0/8]
            """;
    private static final EdgeSettings EDGE = new EdgeSettings(
            "20000-20002",
            53,
            List.of("192.0.2.1", "192.0.2.2"),
            List.of("192.0.2.53"),
            List.of("https://acme.example.net/directory"),
            "two\nlines",
            List.of("ca.example"),
            "192.0.2.9:53",
            List.of("10.0.0.0/8"),
            "",
            "",
            List.of(),
            "22000-22001");
    private static final ObjectMapper YAML = new YAMLMapper();

    @TempDir
    private Path folder;

    @BeforeEach
    void write() throws IOException {
        HelmChart.write(folder);
    }

    @Test
    void helmFindsNothingWrong() {
        LintResult result = new Helm(folder).lint().strict().call();
        assertThat(result.isFailed()).as(result.getMessages().toString()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false,false", "true,false", "false,true"})
    void helmMakesOfItWhatZoneInstallApplies(boolean storage, boolean isPublic) throws IOException {
        ZoneSettings settings = new ZoneSettings(
                "prod",
                "example.net",
                8443,
                8080,
                "registry.example.net:5000",
                "",
                "",
                isPublic ? EDGE : EdgeSettings.NONE,
                isPublic);
        List<HasMetadata> pods = new ArrayList<>(Programs.pods(settings, IMAGE));
        pods.add(IsolationTestPolicy.build());
        String rendered = template()
                .withValuesFile(Files.writeString(folder.resolve("own.yaml"), isPublic ? PUBLIC : "{}"))
                .set("allowUnisolated", isPublic)
                .set("storage", storage)
                .set("kubeletFolder", "/srv/kubelet")
                .set("nearBuckets", true)
                .set("name", settings.name())
                .set("domain", settings.domain())
                .set("httpsPort", settings.httpsPort())
                .set("httpPort", settings.httpPort())
                .set("registry", settings.registry())
                .set("image", IMAGE)
                .call();
        Map<String, JsonNode> made = new TreeMap<>();
        YAML.readerFor(JsonNode.class).<JsonNode>readValues(rendered).readAll().forEach(object -> put(made, object));
        Map<String, JsonNode> applied = new TreeMap<>();
        for (HasMetadata object : ZoneManifests.portableWithPolicies(settings, pods)) {
            put(applied, YAML.readTree(Serialization.asYaml(object)));
        }
        if (storage) {
            for (HasMetadata object :
                    VolumeManifests.onCluster(settings, IMAGE, new StorageSettings("/srv/kubelet", true), List.of())) {
                put(applied, YAML.readTree(Serialization.asYaml(object)));
            }
        }
        try (Stream<Path> definitions = Files.list(folder.resolve("crds"))) {
            for (Path definition : definitions.toList()) {
                put(made, YAML.readTree(definition.toFile()));
            }
        }
        assertThat(made).isEqualTo(applied);
    }

    @Test
    void chainIsASettingWhereItIsGiven() {
        String rendered = template()
                .set("name", "x")
                .set("domain", "x")
                .set("image", IMAGE)
                .set("chain", "https://rpc.example.net")
                .call();

        assertThat(rendered).contains("\n  chain: \"https://rpc.example.net\"");
    }

    @Test
    void helmAsksForWhatAZoneCannotDoWithout() {
        for (String left : List.of("name", "domain", "image")) {
            TemplateCommand command = template();
            Stream.of("name", "domain", "image")
                    .filter(given -> !given.equals(left))
                    .forEach(given -> command.set(given, "x"));
            assertThatThrownBy(command::call).hasMessageContaining(left + " is required");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "udpPorts,20000,must be a range",
        "tcpPorts,22000,must be a range",
        "udpPorts,20009-20000,must be a range",
        "udpPorts,20000-29999,must be a range",
        "udpPorts,9999-10001,must be a range",
        "udpPorts,65535-65536,must be a range",
        "dnsPort,53,needs nameServers",
        "acme,https://ca.example,needs dnsPort"
    })
    @Tag("slow")
    void publicSettingsThatAMasterWouldRefuseAreNotInstalled(String key, String value, String problem) {
        TemplateCommand command = template()
                .set("name", "x")
                .set("domain", "x")
                .set("image", IMAGE)
                .set(key, value);

        assertThatThrownBy(command::call).hasMessageContaining(key + " " + problem);
    }

    private TemplateCommand template() {
        return new Helm(folder)
                .template()
                .withName("zone")
                .withKubeVersion("1.30.0")
                .skipCrds();
    }

    /** Without what concerns Helm alone. */
    private static void put(Map<String, JsonNode> objects, JsonNode object) {
        if (object.path("metadata") instanceof ObjectNode metadata
                && metadata.path("annotations").has("helm.sh/resource-policy")) {
            metadata.remove("annotations");
        }
        String name = object.path("kind").asText() + " "
                + object.at("/metadata/namespace").asText() + "/"
                + object.at("/metadata/name").asText();
        assertThat(objects.put(name, object)).as(name).isNull();
    }
}
