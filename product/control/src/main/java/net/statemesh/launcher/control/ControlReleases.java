// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.MachineRelease.Role;
import net.statemesh.join.grant.MachineRelease.State;
import net.statemesh.join.grant.MachineRelease.Versions;
import net.statemesh.join.grant.ReleaseStore;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.upgrade.PackageSource;
import net.statemesh.launcher.upgrade.Releases;
import net.statemesh.launcher.upgrade.UpgradeProcess;

/** A control machine's view of the zone's upgrade records. */
public record ControlReleases(KubernetesClient administrator, String self) {
    static Versions installed(ControlVersions upstream) throws IOException {
        return new Versions(
                Releases.installed(),
                upstream.kubernetes().toString(),
                upstream.etcd().toString());
    }

    /** Throws if one of the machines still runs a release that does not know a feature. */
    public static void requireUpgraded(KubernetesClient administrator, List<String> machines, String feature) {
        List<String> old = new ReleaseStore(administrator).withoutRecord(machines);
        if (!old.isEmpty()) {
            throw new StateMeshException(
                    ClusterErrors.UPGRADE_REFUSED,
                    "the release on " + String.join(", ", old) + " does not support " + feature + ".",
                    "upgrade or remove those machines first: statemesh zone upgrade --status");
        }
    }

    List<MachineRelease> all() {
        return new ReleaseStore(administrator).controlMachines();
    }

    MachineRelease change(UnaryOperator<MachineRelease> change) {
        return new ReleaseStore(administrator).change(self, Role.CONTROL, change);
    }

    void finish(Versions versions) {
        change(own -> own.running(versions).in(State.IDLE, ""));
        UpgradePlan.in(administrator)
                .change(plan ->
                        plan.filter(found -> found.target().equals(versions)).map(found -> found.without(self)));
    }

    /** Halts the plan. */
    void fail(String reason) {
        change(own -> own.in(State.FAILED, reason));
        UpgradePlan.in(administrator).delete();
    }

    /** Starts this machine's upgrade when the plan has reached it, and records an upgrade whose process has died. */
    public void follow() throws IOException {
        if (change(own -> own).state() == State.UPGRADING
                && !UpgradeProcess.isRunning()
                && change(own -> own).state() == State.UPGRADING) {
            fail("it was interrupted.");
        }
        Optional<UpgradePlan> plan = UpgradePlan.in(administrator)
                .read()
                .filter(found -> found.pending().contains(self))
                .filter(found -> found.next(all())
                        .filter(next -> next.name().equals(self))
                        .isPresent());
        if (plan.isEmpty() || UpgradeProcess.isRunning()) {
            return;
        }
        try {
            start(plan.get());
        } catch (StateMeshException e) {
            change(own -> own.blocked(UpgradeProcess.reason(e)));
            UpgradePlan.in(administrator).change(present -> present.map(found -> found.without(self)));
        }
    }

    private static void start(UpgradePlan plan) throws IOException {
        if (!Host.hasSystemd()) {
            throw new StateMeshException(ClusterErrors.UPGRADE_REFUSED, "it has no systemd.");
        }
        if (!Releases.installed().equals(plan.target().release()) && Files.notExists(PackageSource.FILE)) {
            throw new StateMeshException(
                    ClusterErrors.UPGRADE_REFUSED, "it has neither the package nor a package source.");
        }
        if (plan.source().isPresent()) {
            UpgradeProcess.requireOwnedByRoot(plan.source().get());
        }
        UpgradeProcess.start("zone", "upgrade", "--no-backup", "--follow");
    }
}
