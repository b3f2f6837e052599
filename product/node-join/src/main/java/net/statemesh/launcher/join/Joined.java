// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

/**
 * What {@code node join -o json} prints.
 *
 * @param electionTime when {@code electionEpoch} ends, at the latest
 */
public record Joined(
        String zone, String node, String operator, String nodeKey, long electionEpoch, String electionTime) {}
