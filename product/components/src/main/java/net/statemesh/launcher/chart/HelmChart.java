// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.chart;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cli.Commands;
import net.statemesh.launcher.program.Programs;
import net.statemesh.zone.install.ControlNodes;
import net.statemesh.zone.install.IsolationTestPolicy;
import net.statemesh.zone.install.PublicAuthority;
import net.statemesh.zone.install.StorageSettings;
import net.statemesh.zone.install.VolumeManifests;
import net.statemesh.zone.install.ZoneManifests;

/**
 * Writes the same objects that {@code zone install} applies as a chart (Helm documentation, "Charts", apiVersion v2): they are made for
 * settings that occur nowhere else in them, and these are then replaced by references to the chart's values.
 */
public final class HelmChart {
    private static final String IMAGE = "value-of-image";
    private static final StorageSettings STORAGE = new StorageSettings("value-of-kubelet-folder", false);
    private static final int HTTPS_PORT = 64_443;
    private static final int HTTP_PORT = 64_080;
    private static final ZoneSettings SETTINGS = new ZoneSettings(
            "value-of-name",
            "value-of-domain",
            HTTPS_PORT,
            HTTP_PORT,
            "value-of-registry",
            "",
            "http://value-of-chain");
    private static final String AUTHORITY = PublicAuthority.secretName(SETTINGS);
    /** What stands in the objects, as YAML writes it, and what stands in the templates. */
    private static final Map<String, String> REFERENCES = Map.of(
            "\"" + SETTINGS.name() + "\"",
            "{{ required \"name is required: the name of the zone, a DNS label\" .Values.name | quote }}",
            "\"" + SETTINGS.domain() + "\"",
            "{{ required \"domain is required: the parent domain of generated host names\" .Values.domain | quote }}",
            "\"" + SETTINGS.registry() + "\"",
            "{{ .Values.registry | quote }}",
            "\"" + AUTHORITY + "\"",
            "\""
                    + AUTHORITY
                            .replace(SETTINGS.name(), "{{ .Values.name }}")
                            .replace(SETTINGS.domain(), "{{ .Values.domain }}")
                    + "\"",
            "  chain: \"" + SETTINGS.chain() + "\"",
            "{{- with .Values.chain }}\n  chain: {{ . | quote }}\n{{- end }}"
                    + "\n{{- if .Values.allowUnisolated }}\n  " + ZoneSettings.ALLOW_UNISOLATED
                    + ": \"true\"\n{{- end }}" + EdgeTemplates.SETTINGS,
            "\"" + IMAGE + "\"",
            "{{ required \"image is required: the image of masters and routers\" .Values.image | quote }}",
            "\"" + HTTPS_PORT + "\"",
            "{{ .Values.httpsPort | quote }}",
            "\"" + HTTP_PORT + "\"",
            "{{ .Values.httpPort | quote }}",
            ": " + HTTPS_PORT,
            ": {{ .Values.httpsPort }}",
            ": " + HTTP_PORT,
            ": {{ .Values.httpPort }}");

    private static final String VALUES = """
            # Name of the zone, a DNS label.
            name: ""
            # Generated names are APP-ID.NAME.DOMAIN.
            domain: ""
            # HTTPS and HTTP ports of the routers.
            httpsPort: 443
            httpPort: 80
            # Image registry of the zone, HOST:PORT as its nodes reach it (default: none).
            registry: ""
            # Comma-separated JSON-RPC URLs of the chain that elects the zone's nodes (default: no elections).
            chain: ""
            # Image of masters and routers; `statemesh zone image` writes it.
            image: ""
            # Admit projects besides `default` although the cluster was not seen to enforce network policies.
            allowUnisolated: false
            # Provide replicated volumes on the nodes' disks. This runs a privileged pod on each node.
            storage: false
            # With storage: the kubelets' --root-dir.
            kubeletFolder: /var/lib/kubelet
            # With storage: allow backup buckets on private addresses and without TLS.
            nearBuckets: false
            """;

    /** Without a marked node, an upgrade would remove every router. */
    private static final String NOTES = """
            {{- $advice := "Masters and routers run only on trusted nodes. Mark each with: kubectl label node NAME %1$s=true" }}
            {{- if .Release.IsUpgrade }}
            {{- $marked := false }}
            {{- range (lookup "v1" "Node" "" "").items }}
            {{- $marked = or $marked (hasKey (.metadata.labels | default dict) "%1$s") }}
            {{- end }}
            {{- if not $marked }}{{ fail $advice }}{{ end }}
            {{- end }}
            {{ $advice }}
            """.formatted(ControlNodes.LABEL);

    private HelmChart() {}

    /**
     * Writes the chart.
     *
     * @param folder made where it is missing; files of the chart's names are replaced
     */
    public static void write(Path folder) throws IOException {
        Path definitions = Files.createDirectories(folder.resolve("crds"));
        Path templates = Files.createDirectories(folder.resolve("templates"));
        Files.writeString(folder.resolve("Chart.yaml"), """
                apiVersion: v2
                name: statemesh
                description: A zone of StateMesh
                type: application
                version: %s
                appVersion: "%s"
                kubeVersion: ">=1.30.0-0"
                """.formatted(Commands.VERSION, Commands.VERSION));
        Files.writeString(folder.resolve("values.yaml"), VALUES + EdgeTemplates.VALUES);
        Files.writeString(templates.resolve("NOTES.txt"), NOTES);
        List<HasMetadata> pods = new ArrayList<>(Programs.pods(SETTINGS, IMAGE));
        pods.add(IsolationTestPolicy.build());
        for (HasMetadata object : ZoneManifests.portableWithPolicies(SETTINGS, pods)) {
            String yaml = Serialization.asYaml(object);
            if (object.getKind().equals("CustomResourceDefinition")) {
                Files.writeString(definitions.resolve(fileName(object)), yaml);
            } else if (object.getKind().startsWith("ValidatingAdmissionPolicy")) {
                Files.writeString(templates.resolve(fileName(object)), literal(yaml));
            } else {
                Files.writeString(templates.resolve(fileName(object)), template(object, yaml));
            }
        }
        for (HasMetadata object : VolumeManifests.onCluster(SETTINGS, IMAGE, STORAGE, List.of())) {
            Files.writeString(
                    templates.resolve(fileName(object)),
                    "{{- if .Values.storage }}\n" + storageTemplate(object) + "{{- end }}\n");
        }
    }

    /** CEL can have braces that Helm would take for its own. */
    private static String literal(String yaml) {
        return yaml.replace("{{", "{{ \"{{\" }}");
    }

    /** The namespace holds the keys of all volumes: it stays when somebody forgets the value in an upgrade. */
    private static String storageTemplate(HasMetadata object) {
        String template = template(object, Serialization.asYaml(object))
                .replace("\"" + STORAGE.kubeletFolder() + "\"", "{{ .Values.kubeletFolder | quote }}")
                .replace("- \"false\"", "- {{ .Values.nearBuckets | quote }}");
        return object.getKind().equals("Namespace") ? kept(template) : template;
    }

    /** Objects of one kind and name in two namespaces are two. */
    private static String fileName(HasMetadata object) {
        return Stream.of(
                        object.getKind(),
                        object.getMetadata().getNamespace(),
                        object.getMetadata().getName())
                .filter(Objects::nonNull)
                .collect(Collectors.joining("-", "", ".yaml"))
                .toLowerCase(Locale.ROOT);
    }

    private static String template(HasMetadata object, String yaml) {
        String template = EdgeTemplates.withPorts(yaml);
        for (Map.Entry<String, String> reference : REFERENCES.entrySet()) {
            template = template.replace(reference.getKey(), reference.getValue());
        }
        return object.getApiVersion().startsWith(ApiGroup.GROUP) ? kept(template) : template;
    }

    /** Helm never removes definitions; what is defined by them could not end once the masters are gone. */
    private static String kept(String template) {
        return template.replaceFirst(
                "metadata:\n", "metadata:\n  annotations:\n    helm.sh/resource-policy: \"keep\"\n");
    }
}
