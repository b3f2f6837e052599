// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Product;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.down.Purge;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.network.NetworkPlan;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.supervisor.ComponentSpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramsTest {
    private static final Path JVM =
            Path.of(System.getProperty("statemesh.root"), "product/launcher/src/main/product/jvm");

    @TempDir
    Path root;

    private Site site;

    @BeforeEach
    void writeFiles() throws IOException {
        ZoneRecord zone = new ZoneRecord(
                "z",
                "statemesh.localhost",
                8443,
                8080,
                6440,
                64,
                "10.64.0.1:5000",
                new NetworkPlan(64, 2).nodes(),
                List.of());
        site = new Site(new ZoneFolder(root), zone);
        new ZonePki(site.folder(), zone, Clock.systemUTC(), new SecureRandom()).ensure(Programs.identities(site));
        Programs.writeFiles(site);
    }

    @Test
    void componentsStartInTheOrderInWhichTheyNeedEachOther() {
        assertThat(Programs.components(site))
                .extracting(Component::name)
                .containsExactly(
                        "master",
                        "registry",
                        "volume-controller",
                        "storage-node-1",
                        "storage-node-2",
                        "containerd-node-1",
                        "containerd-node-2",
                        "agent-node-1",
                        "agent-node-2",
                        "ingress");
        assertThat(Programs.onNode("node-2"))
                .containsExactly("storage-node-2", "containerd-node-2", "agent-node-2", "tower-node-2");
    }

    /** A name that is not among them is an application's. */
    @Test
    void wordsThatNameAProcessAreKnownWithoutAZone() {
        assertThat(List.of("master", "registry", "ingress", "supervisor", "agent-node-12", "containerd-node-1"))
                .allMatch(Programs::isComponent);
        assertThat(List.of("agent", "agent-x", "controllers", "member", "shop", "master-1"))
                .noneMatch(Programs::isComponent);
    }

    @Test
    void eachProgramOfTheProductHasOptionsForItsRuntime() throws IOException {
        Launch launch = new Launch(site, new Product(JVM.getParent(), root, "lib/*"), "/bin");
        Set<String> wanted = new TreeSet<>(Set.of("supervisor", "controllers", "member", "console"));
        for (ComponentSpec spec : Programs.supervised(site, launch).components()) {
            spec.command().stream()
                    .filter(word -> word.startsWith("@"))
                    .map(word -> Path.of(word).getFileName().toString().replace(".args", ""))
                    .forEach(wanted::add);
        }
        assertThat(wanted).contains("master", "machine-components", "ingress").doesNotContain("cli");
        assertThat(wanted)
                .allSatisfy(role -> assertThat(JVM.resolve(role + ".args")).exists());
    }

    @Test
    void storageSleepsUntilTheFirstClaimAndNeverAgain() throws IOException {
        assertThat(Programs.components(site))
                .map(Component::name)
                .filteredOn(site.folder()::isAsleep)
                .containsExactly("volume-controller", "storage-node-1", "storage-node-2");

        Files.createFile(site.folder().volumesWanted());
        Programs.writeFiles(site);
        assertThat(Programs.metrics(site)).containsKeys("volume-controller", "storage-node-1");
    }

    @Test
    void purgeLeavesNothingOfWhatTheyNeed() throws IOException {
        assertThat(Purge.run(site.folder())).isEmpty();
    }

    @Test
    void identitiesHaveNamesOfTheirOwn() {
        assertThat(Programs.identities(site)).extracting(ZoneIdentity::name).doesNotHaveDuplicates();
    }

    @Test
    void prometheusFindsEveryProcess() throws IOException {
        JsonNode jobs = new YAMLMapper()
                .readTree(Files.readAllBytes(root.resolve("prometheus.yml")))
                .path("scrape_configs");
        assertThat(jobs.findValuesAsText("job_name"))
                .containsExactly("supervisor", "master", "agent-node-1", "agent-node-2", "ingress");
        JsonNode agent = jobs.get(2);
        assertThat(agent.path("metrics_path").asText()).isEqualTo("/api/v1/nodes/node-1/proxy/metrics");
        assertThat(agent.at("/static_configs/0/targets/0").asText()).isEqualTo("127.0.0.1:6440");
        assertThat(Path.of(agent.at("/tls_config/key_file").asText())).exists();
    }

    @Test
    void wordsThatNoProgramTakesAreRefusedWithAllThatDo() {
        for (List<String> words : List.of(
                List.<String>of(),
                List.of("nobody"),
                List.of("agent"),
                List.of("agent", "--file", "x"),
                List.of("registry"))) {
            assertThatThrownBy(() -> Programs.run(words))
                    .isInstanceOfSatisfying(
                            StateMeshException.class,
                            refusal -> assertThat(refusal.evidence())
                                    .hasSameSizeAs(Programs.roles().keySet())
                                    .contains("accepted: run agent --config FILE"));
        }
    }
}
