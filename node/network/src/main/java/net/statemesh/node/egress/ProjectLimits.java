// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.egress;

import java.util.Objects;

/**
 * One project's part of a gateway's connection tracking table. {@code ct count} ignores closed connections, which stay in
 * the table, so a rate bounds those. Open connections, the burst and the rate can take one share each. Pure.
 */
record ProjectLimits(long tableEntries) {
    private static final int SHARES_PER_TABLE = 8;
    private static final int TIME_WAIT_MINUTES = 2;

    /** The kernel walks a list of them for a new connection. */
    private static final int MAX_CONNECTIONS_PER_PROJECT = 32_768;

    /** The counts are in named sets, which outlive a change of the rules. */
    String rules(Senders senders) {
        long share = Math.max(TIME_WAIT_MINUTES, tableEntries / SHARES_PER_TABLE);
        String marking = EgressTunnel.rule(
                "meta mark set ip saddr map {}",
                senders.pods().entrySet().stream().map(pod -> pod.getKey() + " : " + key(senders, pod.getValue())));
        return """
                %s
                update @project_rates { meta mark limit rate over %s/minute burst %s packets } counter drop
                add @project_connections { meta mark ct count over %s } counter drop
                """.formatted(marking, share / TIME_WAIT_MINUTES, share, Math.min(share, MAX_CONNECTIONS_PER_PROJECT));
    }

    /** Nobody can choose a UID that collides. An element keeps its first limit, so a resized table needs new keys. */
    private String key(Senders senders, Senders.Sender sender) {
        return Integer.toUnsignedString(Objects.hash(senders.uids().get(sender.project()), tableEntries));
    }
}
