// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.cli.yaml.YamlTree;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.launcher.invitation.Invitations;
import net.statemesh.node.preflight.Check.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeAgentTest {
    private static final Applicant APPLICANT = new Applicant(Invitations.toProd(), "007", "0xab", "192.0.2.7");
    private static final Path RESOLVER = Path.of("/etc/resolv.conf");

    @Test
    void kubeletGetsOnlyOptionsThatItsVersionKnows() {
        assertThat(options(20)).contains("--container-runtime=remote", "--pod-infra-container-image");
        assertThat(options(27)).doesNotContain("--container-runtime=").contains("--pod-infra-container-image");
        assertThat(options(35))
                .doesNotContain("--container-runtime=", "--pod-infra-container-image")
                .contains("--node-labels=statemesh.net/node-key=0xab,statemesh.net/zone=prod", "--node-ip=192.0.2.7");
    }

    @Test
    void kubeletAnswersNoStrangerAndItsTokenIsInNoArgument() {
        JsonNode config = yaml(KubeletFiles.kubelet(APPLICANT, 30, RESOLVER), "kubelet.yaml");
        assertThat(config.at("/authentication/anonymous/enabled").asBoolean(true))
                .isFalse();
        assertThat(config.at("/clusterDNS/1").textValue()).isEqualTo("fd00::a");
        assertThat(options(30)).doesNotContain(Invitations.SECRET);
    }

    @Test
    void k3sGetsATokenThatNamesTheAuthority() {
        Map<Path, String> files = K3sAgent.files(APPLICANT);
        JsonNode config = yaml(files, "k3s.yaml");
        assertThat(files.get(Path.of(config.path("token-file").asText())))
                .matches("K10[0-9a-f]{64}::abcdef\\." + Invitations.SECRET + "\n");
        assertThat(config.path("node-name").textValue()).isEqualTo("007");
        assertThat(config.at("/node-label/0").textValue()).isEqualTo("statemesh.net/node-key=0xab");
        assertThat(yaml(files, "registries.yaml").at("/configs/images.example.net:5000/tls"))
                .hasSize(3);
    }

    @Test
    void fileThatLetsAUnitStartIsWrittenLast() throws IOException {
        Map<Unit, Map<Path, String>> all = Map.of(
                Unit.K3S, K3sAgent.files(APPLICANT),
                Unit.KUBELET, KubeletFiles.kubelet(APPLICANT, 30, RESOLVER),
                Unit.CONTAINERD, KubeletFiles.containerd("images.example.net", false));
        for (Map.Entry<Unit, Map<Path, String>> each : all.entrySet()) {
            assertThat(Files.readAllLines(
                            Path.of("../packages/systemd", each.getKey().service())))
                    .contains("ConditionPathExists="
                            + List.copyOf(each.getValue().keySet()).getLast());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Kubernetes v1.30.1,v1.30.6,OK",
        "k3s version v1.27.3+k3s1,v1.30.6+k3s1,OK",
        "v1.20.2,v1.23.0,BELOW_MINIMUM",
        "v1.31.0,v1.30.6,BELOW_MINIMUM",
        "'',v1.30.6,MISSING",
        "Exec format error,v1.30.6,MISSING"
    })
    void versionIsJudgedByTheServers(String said, String server, Verdict verdict) {
        assertThat(AgentVersion.check("kubelet", said, server, "").verdict()).isEqualTo(verdict);
    }

    @Test
    void credentialsCountWhenTheyAreWholeAndHaveNotExpired() {
        Identity identity = Invitations.AUTHORITY;
        String pem = PemFiles.text(identity.chain()) + PemFiles.text(identity.key());
        Instant end = identity.certificate().getNotAfter().toInstant();
        assertThat(NodeCredentials.parse(pem, end).map(NodeCredentials::algorithm))
                .contains("EC");
        assertThat(NodeCredentials.parse(pem, end.plusSeconds(1))).isEmpty();
        assertThat(NodeCredentials.parse(pem.substring(0, pem.length() - 10), end))
                .isEmpty();
        assertThat(NodeCredentials.parse("", end)).isEmpty();
    }

    private static String options(int minor) {
        return KubeletFiles.kubelet(APPLICANT, minor, RESOLVER).get(Places.KUBERNETES.resolve("kubelet.env"));
    }

    private static JsonNode yaml(Map<Path, String> files, String name) {
        return YamlTree.parse(files.get(Places.KUBERNETES.resolve(name)), name)
                .getFirst()
                .value();
    }
}
