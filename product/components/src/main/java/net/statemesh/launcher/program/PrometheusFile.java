// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.net.URI;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;

/** {@code prometheus.yml} of a zone: where each of its processes answers {@code /metrics}. It holds names of keys, and no key. */
final class PrometheusFile {
    private static final ObjectMapper YAML = new YAMLMapper();
    private static final String ADMINISTRATOR = ZoneIdentity.ADMIN.name();

    private PrometheusFile() {}

    static void write(Site site) {
        ZoneFolder folder = site.folder();
        ObjectNode file = YAML.createObjectNode();
        ArrayNode jobs = file.putArray("scrape_configs");
        Programs.metrics(site).forEach((process, url) -> job(jobs.addObject(), folder, process, url));
        try {
            PrivateFile.write(folder.prometheus(), YAML.writeValueAsString(file));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("texts and lists cannot be written as YAML", e);
        }
    }

    private static void job(ObjectNode job, ZoneFolder folder, String process, URI url) {
        job.put("job_name", process).put("scheme", url.getScheme()).put("metrics_path", url.getPath());
        if (url.getScheme().equals("https")) {
            job.putObject("tls_config")
                    .put("ca_file", folder.certificate(ZonePki.ZONE_CA).toString())
                    .put("cert_file", folder.certificate(ADMINISTRATOR).toString())
                    .put("key_file", folder.key(ADMINISTRATOR).toString());
        }
        job.putArray("static_configs").addObject().putArray("targets").add(url.getAuthority());
    }
}
