// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.etcd.EtcdMember;

/** Decides which control machines may be added, removed or restarted. Pure. */
final class MemberRules {
    private MemberRules() {}

    /** Gives a new machine the lowest free number. A reinstalled machine is refused, because etcd relies on the data that it had. */
    static ControlMember admit(List<ControlMember> members, String name, String address, ZoneAddresses addresses) {
        int number = IntStream.rangeClosed(1, ControlMember.MAX_MACHINES)
                .filter(candidate -> members.stream().noneMatch(member -> member.number() == candidate))
                .findFirst()
                .orElseThrow(() -> refused(
                        "the zone already has " + members.size() + " control machines, which is the limit.",
                        "remove one: statemesh zone control remove NAME"));
        ControlMember added = ControlMember.numbered(name, number, address, addresses);
        requireNoConflict(members, added);
        return added;
    }

    /** Returns the list with a machine that may be in it already. */
    static List<ControlMember> including(List<ControlMember> members, ControlMember added) {
        if (members.contains(added)) {
            return members;
        }
        requireNoConflict(members, added);
        return Stream.concat(members.stream(), Stream.of(added)).toList();
    }

    private static void requireNoConflict(List<ControlMember> members, ControlMember added) {
        for (ControlMember member : members) {
            if (member.name().equals(added.name()) || member.address().equals(added.address())) {
                throw refused(
                        "the zone already has the control machine " + member.name() + " at " + member.address() + ".",
                        "choose another --machine and --address, or run this on another control machine: statemesh zone control remove "
                                + member.name());
            }
            if (member.number() == added.number()) {
                throw refused(
                        member.name() + " has joined at the same time and taken this machine's mesh address.",
                        "run 'statemesh zone control reset', then join again");
            }
        }
    }

    static ControlMember removable(List<ControlMember> members, String name, ControlMember self) {
        if (name.equals(self.name())) {
            throw refused("a control machine cannot remove itself.", "run the command on another control machine");
        }
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> refused(
                        "the zone has no control machine '" + name + "'; it has "
                                + members.stream().map(ControlMember::name).collect(Collectors.joining(", ")) + ".",
                        "statemesh zone control list"));
    }

    /** @param healthy the addresses of the members that respond */
    static void requireQuorumAfterRemoval(List<EtcdMember> members, Set<String> healthy, String address) {
        List<EtcdMember> remaining = members.stream()
                .filter(member -> !member.address().equals(address))
                .toList();
        if (!EtcdMember.hasQuorum(remaining, member -> healthy.contains(member.address()))) {
            throw refused(
                    "without the machine at " + address + ", etcd would lose its quorum.",
                    "first repair or remove the failed machines: statemesh zone control list");
        }
    }

    /** With fewer than three voters, no restart can keep the quorum, so it is allowed. */
    static void requireQuorumDuringRestart(List<EtcdMember> members, Set<String> healthy, String address) {
        if (members.stream().filter(member -> !member.learner()).count() > 2
                && !EtcdMember.hasQuorum(
                        members, member -> !member.address().equals(address) && healthy.contains(member.address()))) {
            throw refused(
                    "etcd would lose its quorum while this machine restarts.",
                    "first repair or remove the failed machines: statemesh zone control list");
        }
    }

    static StateMeshException refused(String sentence, String next) {
        return new StateMeshException(ClusterErrors.MEMBERSHIP_REFUSED, sentence, next);
    }
}
