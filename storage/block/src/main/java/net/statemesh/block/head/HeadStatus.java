// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.List;
import java.util.Map;

/**
 * The status of a primary.
 *
 * @param writer false for a maintenance primary
 * @param serving whether a write would be acknowledged now
 * @param joining nodes whose replicas are being rebuilt
 * @param troubles the problem of each replica, by node
 */
public record HeadStatus(
        long epoch,
        boolean writer,
        boolean serving,
        List<String> joining,
        int rebuiltPercent,
        Map<String, String> troubles) {}
