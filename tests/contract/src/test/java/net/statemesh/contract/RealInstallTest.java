// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.contract.engine.Engine;
import net.statemesh.contract.engine.RealKubernetes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A zone on a real Kubernetes. */
@Tag("kubernetes")
class RealInstallTest extends InstallContract {
    private static final String[] SETTINGS = {"--name", "z", "--domain", "example.net"};
    private static final List<String> PROCESSES = List.of(
            "priorityclass statemesh-system",
            "deployment statemesh-system/statemesh-master",
            "deployment statemesh-system/statemesh-console",
            "daemonset statemesh-system/statemesh-ingress");

    private static final Pattern MADE_BY_CONTROLLERS = Pattern.compile(
            "/(pods|replicasets|controllerrevisions|secrets|serviceaccounts .*/default|configmaps .*kube-root-ca.crt)");

    @Override
    Engine start(Path folder) {
        return RealKubernetes.start(folder.resolve("cluster"));
    }

    /** There are no nodes: pods are made, and wait for one. */
    @Test
    void mastersAndRoutersComeAndGoWithTheZone() {
        Dump before = Dump.of(admin).withoutTraces();
        assertThat(install("--image", "registry.invalid/zone:1", "--timeout", "0")
                        .out()
                        .lines())
                .containsAll(marked("  + "));
        assertThat(Dump.of(admin).objects())
                .as("routers need it to start, and no master has come yet")
                .containsKey("/api/v1/secrets statemesh-system/public-ca.z.example.net");
        Contract.await()
                .until(() -> admin.get("/api/v1/namespaces/statemesh-system/pods")
                                .body()
                                .path("items")
                                .size()
                        == 3);
        assertThat(install("--image", "registry.invalid/zone:1", "--timeout", "0")
                        .err())
                .contains("unchanged  zone z");
        assertThat(install("--image", "registry.invalid/zone:2", "--timeout", "0")
                        .out()
                        .lines())
                .contains("  ~ deployment statemesh-system/statemesh-master: spec.template");
        assertThat(install("--outside").out().lines()).containsAll(marked("  - "));
        install("--image", "registry.invalid/zone:1", "--timeout", "0");
        assertThat(zone.run("uninstall", "--yes").out().lines()).containsAll(marked("  - "));
        Contract.await()
                .untilAsserted(() -> assertThat(Dump.of(admin).withoutTraces()).isEqualTo(before));
    }

    @Test
    void kubectlAndHelmBringTheSameZone(@TempDir Path folder) {
        Map<String, String> settings = Map.of("name", "z", "domain", "example.net", "image", "registry.invalid/zone:1");
        OtherInstallers others = new OtherInstallers(zone.kubeconfig(), folder, settings);
        Dump before = Dump.of(admin).withoutTraces();
        install("--image", "registry.invalid/zone:1", "--timeout", "0");
        Map<String, JsonNode> wanted = written(before);
        wanted.remove("/api/v1/configmaps statemesh-system/installed");
        assertThat(zone.run("uninstall", "--yes").exitCode()).isZero();

        others.kubectlApply();
        assertThat(written(before)).isEqualTo(wanted);
        others.kubectlDelete();
        Contract.await()
                .untilAsserted(() -> assertThat(Dump.of(admin).withoutTraces()).isEqualTo(before));

        if (!OtherInstallers.HAS_POLICIES) {
            assertThatThrownBy(others::helmInstall).hasMessageContaining("kubeVersion");
            return;
        }
        others.helmInstall();
        assertThat(written(before)).isEqualTo(wanted);
        others.helmUninstall();
        assertThat(written(before).keySet())
                .as("customers' definitions and projects outlive a release")
                .contains("/apis/statemesh.net/v1alpha1/projects /default")
                .doesNotContain("/apis/apps/v1/deployments statemesh-system/statemesh-master");
        others.kubectlDelete();
        Contract.await()
                .untilAsserted(() -> assertThat(Dump.of(admin).withoutTraces()).isEqualTo(before));
    }

    /** What somebody has written since then, without what the cluster made of it. */
    private Map<String, JsonNode> written(Dump before) {
        Map<String, JsonNode> written = new TreeMap<>();
        Dump.of(admin).objects().forEach((name, object) -> {
            ObjectNode copy = object.deepCopy();
            copy.retain("spec", "rules", "data", "roleRef", "subjects", "value");
            if (!before.objects().containsKey(name)
                    && !MADE_BY_CONTROLLERS.matcher(name).find()) {
                written.put(name, copy);
            }
        });
        return written;
    }

    private StateMeshCommand.Result install(String... pods) {
        StateMeshCommand.Result result = zone.run(
                "install",
                Stream.concat(Arrays.stream(SETTINGS), Arrays.stream(pods)).toArray(String[]::new));
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result;
    }

    private static List<String> marked(String mark) {
        return PROCESSES.stream().map(mark::concat).toList();
    }
}
