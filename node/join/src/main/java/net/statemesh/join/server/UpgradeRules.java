// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.server;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.MachineRelease.Role;
import net.statemesh.join.grant.MachineRelease.State;
import net.statemesh.join.grant.MachineRelease.Versions;
import net.statemesh.join.protocol.UpgradeReport;

/** Decides when a node or an edge machine may upgrade. Pure. */
final class UpgradeRules {
    private UpgradeRules() {}

    /** Returns what all control machines run, or empty while they differ or one has not finished. */
    static Optional<Versions> target(List<MachineRelease> controls) {
        return controls.stream()
                .map(MachineRelease::versions)
                .findFirst()
                .filter(first -> !first.equals(Versions.UNKNOWN)
                        && controls.stream().allMatch(each -> each.versions().equals(first) && !each.isUnfinished()));
    }

    static boolean isCurrent(MachineRelease machine, Versions target) {
        return machine.versions().release().equals(target.release())
                && (machine.role() == Role.EDGE
                        || machine.versions().kubernetes().equals(target.kubernetes()));
    }

    /** Applies a report. Only the zone starts an upgrade, so a machine without the turn cannot report a failure. */
    static MachineRelease reported(MachineRelease before, UpgradeReport report, Optional<Versions> target) {
        MachineRelease next = before.running(new Versions(report.release(), report.kubernetes(), ""));
        return switch (report.step()) {
            case POLL -> target.filter(zone -> isCurrent(next, zone)).isPresent() ? next.in(State.IDLE, "") : next;
            case BLOCK -> next.blocked(report.message());
            case START -> next;
            case FINISH -> next.in(State.IDLE, "");
            case FAIL -> next.isUnfinished() ? next.in(State.FAILED, report.message()) : next;
        };
    }

    /**
     * A bad release must not reach every machine, but one operator must not be able to stop the others.
     *
     * @param failures a failed machine of each operator that has one
     */
    static Optional<String> halt(String operator, Map<String, String> failures) {
        return failures.containsKey(operator) || failures.size() > 1
                ? Optional.of("the upgrade has failed on " + String.join(" and ", new TreeSet<>(failures.values())))
                : Optional.empty();
    }

    /**
     * A node whose own replica is out of sync may restart, because the volume does not depend on that replica. An
     * unvouched node could keep its replica, or a volume that it uses, out of sync on purpose, so those do not count.
     */
    static boolean endangers(String node, VolumeStatus volume, Predicate<String> isVouched) {
        List<VolumeStatus.Copy> copies = Objects.requireNonNullElse(volume.copies(), List.of());
        return volume.phase() != VolumeStatus.Phase.DELETED
                && (node.equals(volume.usedOn())
                        || copies.stream().anyMatch(copy -> copy.node().equals(node)))
                && (volume.phase() == VolumeStatus.Phase.UNAVAILABLE
                        || copies.stream()
                                .anyMatch(copy ->
                                        !copy.whole() && !copy.node().equals(node) && isVouched.test(copy.node())))
                && (!isVouched.test(node) || isVouched.test(Objects.requireNonNullElse(volume.usedOn(), "")));
    }
}
