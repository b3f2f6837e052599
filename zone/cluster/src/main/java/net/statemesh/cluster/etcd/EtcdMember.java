// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.etcd;

import java.util.List;
import java.util.function.Predicate;

/**
 * A member of an etcd cluster.
 *
 * @param id in hexadecimal
 * @param learner whether it receives data without voting
 */
public record EtcdMember(String id, String address, boolean learner) {
    /** Returns whether a majority of the voters among {@code members} is available. */
    public static boolean hasQuorum(List<EtcdMember> members, Predicate<EtcdMember> isAvailable) {
        List<EtcdMember> voters =
                members.stream().filter(member -> !member.learner()).toList();
        return voters.stream().filter(isAvailable).count() > voters.size() / 2;
    }
}
