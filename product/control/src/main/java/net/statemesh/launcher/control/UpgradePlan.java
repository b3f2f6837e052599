// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.MachineRelease.Versions;
import net.statemesh.join.grant.StoredRecord;
import net.statemesh.launcher.upgrade.Releases;

/**
 * What an upgraded control machine asks of the others.
 *
 * @param binaries the folder that the administrator named, or empty
 * @param pending the machines that have yet to follow, in their order
 */
public record UpgradePlan(
        Versions target, String binaries, boolean mayInstall, long timeoutSeconds, List<String> pending) {
    public static StoredRecord<UpgradePlan> in(KubernetesClient administrator) {
        return new StoredRecord<>(administrator, "upgrade.plan", UpgradePlan.class, Map.of());
    }

    /** A machine that has failed comes first, because the others wait for it. Those of release 5662684c cannot follow. */
    static List<String> followers(List<MachineRelease> controls, Versions target) {
        return controls.stream()
                .filter(each -> !each.versions().equals(Versions.UNKNOWN))
                .filter(each -> each.isUnfinished() || !each.versions().equals(target))
                .filter(each -> !isAhead(each.versions(), target))
                .sorted(Comparator.comparing(each -> !each.isUnfinished()))
                .map(MachineRelease::name)
                .toList();
    }

    private static boolean isAhead(Versions machine, Versions target) {
        return Releases.isOlder(target.release(), machine.release())
                || Releases.isOlder(target.kubernetes(), machine.kubernetes())
                || Releases.isOlder(target.etcd(), machine.etcd());
    }

    /** Returns the machine whose unfinished upgrade halts this one's. A machine may always repair its own. */
    static Optional<MachineRelease> halting(List<MachineRelease> controls, String self) {
        List<MachineRelease> unfinished =
                controls.stream().filter(MachineRelease::isUnfinished).toList();
        return unfinished.stream().anyMatch(each -> each.name().equals(self))
                ? Optional.empty()
                : unfinished.stream().findFirst();
    }

    /** Skips machines that have been removed. */
    Optional<MachineRelease> next(List<MachineRelease> controls) {
        return pending.stream()
                .flatMap(name -> controls.stream().filter(each -> each.name().equals(name)))
                .findFirst();
    }

    UpgradePlan without(String machine) {
        return new UpgradePlan(
                target,
                binaries,
                mayInstall,
                timeoutSeconds,
                pending.stream().filter(name -> !name.equals(machine)).toList());
    }

    public Optional<Path> source() {
        return Optional.of(binaries).filter(path -> !path.isEmpty()).map(Path::of);
    }
}
