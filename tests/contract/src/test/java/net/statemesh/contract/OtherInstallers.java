// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.machine.SystemProgram;

/**
 * How those bring a zone to their cluster who bring everything there with kubectl or Helm.
 *
 * @param settings options of {@code zone install} and their values, which are the chart's too
 */
record OtherInstallers(Path kubeconfig, Path folder, Map<String, String> settings) {
    /** The chart needs admission policies, which the oldest supported Kubernetes lacks. */
    static final boolean HAS_POLICIES = !"1.20".equals(System.getenv("STATEMESH_KUBERNETES"));

    private static final String RELEASE = "prod";

    void helmInstall() {
        Path chart = folder.resolve("chart");
        succeeded(new StateMeshCommand(folder, Map.of()).run("zone", "chart", chart.toString()));
        InstallCommand install = new Helm(chart).install().withName(RELEASE).withKubeConfig(kubeconfig);
        settings.forEach(install::set);
        install.call();
    }

    void helmUninstall() {
        Helm.uninstall(RELEASE).withKubeConfig(kubeconfig).call();
    }

    /** Says everything twice: one object needs a definition that the server has just been given. */
    void kubectlApply() {
        String manifests = manifests();
        kubectl("apply", "--server-side", "-f", manifests);
        assertThat(kubectl("apply", "--server-side", "-f", manifests)).isZero();
    }

    void kubectlDelete() {
        assertThat(kubectl("delete", "--ignore-not-found", "-f", manifests())).isZero();
    }

    private String manifests() {
        List<String> words = new ArrayList<>(List.of("zone", "install", "--dry-run", "-o", "yaml"));
        if (!HAS_POLICIES) {
            words.add("--no-admission-policies");
        }
        settings.forEach((name, value) -> words.addAll(List.of("--" + name, value)));
        String yaml = succeeded(new StateMeshCommand(folder, Map.of()).run(words.toArray(String[]::new)));
        try {
            return Files.writeString(folder.resolve("zone.yaml"), yaml).toString();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String succeeded(StateMeshCommand.Result result) {
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result.out();
    }

    private int kubectl(String... words) {
        List<String> line = new ArrayList<>(List.of("kubectl", "--kubeconfig", kubeconfig.toString()));
        line.addAll(List.of(words));
        ProcessBuilder command = new ProcessBuilder(line).inheritIO();
        command.environment().put("HOME", folder.toString());
        try {
            return SystemProgram.of(command).run().exitCode();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
