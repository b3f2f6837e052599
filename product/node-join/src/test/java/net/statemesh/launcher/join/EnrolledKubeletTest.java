// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.process.Command;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnrolledKubeletTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource({"8000, 32768, 4000m, 24576", "2000, 2048, 250m, 768"})
    void everythingBeyondTheGrantIsReservedAndAShrunkenMachineKeepsItsReserve(
            long cpuMillis, long mebibytes, String reservedCpu, long reservedMebibytes) throws IOException {
        NodeFolder.State state = new NodeFolder.State(
                1,
                new ZoneProfile(
                        "prod",
                        "10.32.0.0/11",
                        "",
                        List.of(new ZoneProfile.Control("192.0.2.1", "10.32.0.1")),
                        "192.0.2.1:5000",
                        List.of()),
                new NodeAssignment("id", "a", "10.32.4.1", "10.32.32.0/24", new Allocatable(4000, 8L << 30)));

        JsonNode config = JSON.readTree(new KubeletConfiguration(
                        new NodeFolder(Places.NODE),
                        state,
                        new Allocatable(cpuMillis, mebibytes << 20),
                        true,
                        "",
                        Path.of("/etc/resolv.conf"),
                        50L << 30)
                .render());

        assertThat(config.path("failCgroupV1").asText()).isEqualTo("false");
        assertThat(config.at("/evictionHard/nodefs.available").asLong()).isEqualTo(5L << 30);
        assertThat(config.at("/systemReserved/cpu").asText()).isEqualTo(reservedCpu);
        assertThat(config.at("/systemReserved/memory").asLong()).isEqualTo(reservedMebibytes << 20);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"containerRuntimeEndpoint": "a"}                              | true
            {"containerRuntimeEndpoint": "a", "imageServiceEndpoint": "b"} | false
            {"containerRuntimeEndpoint": "a",                              | false
            {}                                                             | false
            ''                                                             | false
            """)
    void onlyAValidConfigurationCountsAsThatOfAnEarlierRelease(String content, boolean isEarlier) {
        assertThat(KubeletConfiguration.predatesImageProxy(content.getBytes(UTF_8)))
                .isEqualTo(isEarlier);
    }

    /** The three lengths need different Base64 padding. */
    @ParameterizedTest
    @ValueSource(strings = {"web-1", "web-12", "web.123"})
    void theCredentialProviderNamesThePodOfTheToken(String pod, @TempDir Path folder) throws IOException {
        new RegistryCredentials(folder, "registry:5000").install();
        String claims = "{\"kubernetes.io\":{\"namespace\":\"shop\",\"node\":{\"name\":\"a\"},\"pod\":{\"name\":\""
                + pod + "\"},\"serviceaccount\":{\"name\":\"default\"}}}";
        String token = "header." + Base64.getUrlEncoder().withoutPadding().encodeToString(claims.getBytes(UTF_8))
                + ".signature";
        List<String> provider =
                List.of("sh", folder.resolve("statemesh-registry").toString(), "registry:5000", "user");

        String response = Command.run(provider, "{\"serviceAccountToken\":\"" + token + "\"}\n");

        assertThat(JSON.readTree(response).at("/auth/registry:5000/password").asText())
                .isEqualTo("shop/" + pod);
        assertThat(Command.attempt(provider).succeeded()).isFalse();
    }
}
