// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** {@code /metrics} of every process, asked for as the zone's {@code prometheus.yml} says. */
abstract class ProcessFigures extends ZoneSubject<EmbeddedZone> {
    /** Of each process, a line that only one that works has. */
    private static final Map<String, String> OWN = Map.of(
            "master", "statemesh_nodes\\{life=\"Ready\"} 3.*",
            "agent", "kubelet_running_pods \\d.*",
            "ingress", "statemesh_ingress_hosts [1-9].*",
            "supervisor", "statemesh_component_up\\{component=\"master\"} 1.0",
            "validator", "statemesh_chain_head \\d.*",
            "storage", "statemesh_storage_copies \\d.*",
            "volume-controller", "jvm_memory_used_bytes.*");

    ProcessFigures(EmbeddedZone zone) {
        super(zone);
    }

    @Test
    void everyProcessAnswersPrometheus() throws IOException {
        JsonNode jobs = new YAMLMapper()
                .readTree(Files.readAllBytes(zone.folder().resolve("prometheus.yml")))
                .path("scrape_configs");
        // those for volumes are there from the zone's first claim on, which another test may have made
        assertThat(jobs.findValuesAsText("job_name"))
                .filteredOn(name -> !name.matches("storage-node-\\d|volume-controller"))
                .hasSize(7);
        for (JsonNode job : jobs) {
            String process = job.path("job_name").asText();
            String program = process.replaceAll("(-node)?-\\d+$", "");
            assertThat(ask(job).lines())
                    .as("figures of %s", process)
                    .anyMatch(line -> line.startsWith("jvm_memory_used_bytes{"))
                    .anyMatch(line -> line.matches(OWN.get(program)));
        }
    }

    private String ask(JsonNode job) {
        JsonNode tls = job.path("tls_config");
        String url = job.path("scheme").asText() + "://"
                + job.at("/static_configs/0/targets/0").asText()
                + job.path("metrics_path").asText();
        return tls.isMissingNode()
                ? zone.shell().run("curl", "-sSf", url).succeeded()
                : zone.shell()
                        .run(
                                "curl",
                                "-sSf",
                                "--cacert",
                                tls.path("ca_file").asText(),
                                "--cert",
                                tls.path("cert_file").asText(),
                                "--key",
                                tls.path("key_file").asText(),
                                url)
                        .succeeded();
    }
}
