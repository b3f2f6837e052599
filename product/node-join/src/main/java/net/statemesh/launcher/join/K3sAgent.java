// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.cli.yaml.YamlText;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.invitation.Invitation;
import net.statemesh.node.preflight.Check;

/** The agent of k3s, which brings containerd, the network of pods and kube-proxy along. */
final class K3sAgent implements NodeAgent {
    private static final Path CERTIFICATE = Path.of("/var/lib/rancher/k3s/agent/client-kubelet.crt");
    private static final Path KEY = CERTIFICATE.resolveSibling("client-kubelet.key");
    private static final Path TOKEN = Places.KUBERNETES.resolve("k3s.token");
    private static final Path REGISTRIES = Places.KUBERNETES.resolve("registries.yaml");

    @Override
    public Unit unit() {
        return Unit.K3S;
    }

    @Override
    public List<Check> checks(String serverVersion) {
        return List.of(AgentVersion.check(
                "k3s", MachineFitness.version("k3s"), serverVersion, "https://github.com/k3s-io/k3s/releases"));
    }

    @Override
    public void start(Applicant applicant) throws IOException {
        Unit.K3S.runWith(files(applicant), PrivateFile::write);
    }

    @Override
    public List<Path> credentials() {
        return List.of(CERTIFICATE, KEY);
    }

    @Override
    public void stop() {
        Unit.K3S.stop();
    }

    /** In the order in which they are written: the last one lets the unit start. Pure. */
    static Map<Path, String> files(Applicant applicant) {
        Invitation invitation = applicant.invitation();
        ObjectNode config = JsonNodeFactory.instance
                .objectNode()
                .put("server", invitation.apiServer().toString())
                .put("token-file", TOKEN.toString())
                .put("node-name", applicant.name());
        applicant.labelTerms().forEach(config.putArray("node-label")::add);
        if (applicant.address() != null) {
            config.put("node-ip", applicant.address());
        }
        Map<Path, String> files = new LinkedHashMap<>();
        // without the hash, the agent would give the token to whoever answers
        files.put(
                TOKEN,
                "K10" + invitation.authority().k3sHash() + "::"
                        + invitation.token().revealed() + "\n");
        if (!invitation.registry().isEmpty()) {
            config.put("private-registry", REGISTRIES.toString());
            files.put(REGISTRIES, """
                    configs:
                      "%s":
                        tls: {ca_file: %s, cert_file: %s, key_file: %s}
                    """.formatted(invitation.registry(), Places.AUTHORITY, CERTIFICATE, KEY));
        }
        files.put(Places.KUBERNETES.resolve("k3s.yaml"), YamlText.of(config) + "\n");
        return files;
    }
}
