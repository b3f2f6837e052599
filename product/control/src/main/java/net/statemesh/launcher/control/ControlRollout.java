// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.MachineRelease.State;
import net.statemesh.join.grant.MachineRelease.Versions;
import net.statemesh.join.grant.ReleaseStore;

/** Asks the other control machines to follow an upgraded one, and shows their progress. They continue if this process ends. */
public record ControlRollout(MachineSetup setup, ControlMachine machine, KubernetesClient administrator) {
    /** Returns a note for each machine that the administrator must upgrade. Throws at the first failure. */
    public List<String> run() throws IOException {
        ControlProgress progress = setup.plane().progress();
        Versions target = ControlReleases.installed(machine.versions());
        List<String> followers = UpgradePlan.followers(controls(), target);
        UpgradePlan plan = new UpgradePlan(
                target,
                setup.source().map(path -> path.toAbsolutePath().toString()).orElse(""),
                setup.mayInstall(),
                progress.timeout().toSeconds(),
                followers);
        if (!followers.isEmpty()) {
            progress.retry(
                    KubernetesServers.API_SERVER,
                    () -> UpgradePlan.in(administrator).change(_ -> Optional.of(plan)));
        }
        for (String name : followers) {
            progress.awaitOthers(name, ControlUpgrade.MACHINE_TIMEOUT, () -> pending(name));
            for (MachineRelease each : controls()) {
                if (each.name().equals(name) && each.state() == State.FAILED) {
                    throw ControlUpgrade.failureOf(each);
                }
                if (each.name().equals(name) && each.versions().equals(target)) {
                    progress.done(name, target.toString());
                }
            }
        }
        return controls().stream()
                .filter(each -> !each.versions().equals(target))
                .map(each -> each.name() + " runs other versions"
                        + (each.message().isEmpty() ? "." : ": " + each.message())
                        + " Install the same package on all control machines, and run 'statemesh zone upgrade' there.")
                .toList();
    }

    private Optional<String> pending(String name) {
        try {
            return UpgradePlan.in(administrator)
                    .read()
                    .filter(plan -> plan.pending().contains(name))
                    .flatMap(_ -> new ReleaseStore(administrator)
                            .controlMachines().stream()
                                    .filter(each -> each.name().equals(name))
                                    .findFirst())
                    .map(each -> each.state() == State.UPGRADING ? "upgrading" : "waiting for it to begin");
        } catch (KubernetesClientException _) {
            return Optional.of("the API is unavailable");
        }
    }

    private List<MachineRelease> controls() throws IOException {
        List<MachineRelease> controls = new ArrayList<>();
        setup.plane()
                .progress()
                .retry(
                        KubernetesServers.API_SERVER,
                        () -> controls.addAll(new ReleaseStore(administrator).controlMachines()));
        return controls;
    }
}
