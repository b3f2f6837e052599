// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.head;

import java.util.List;
import java.util.Map;

/**
 * What a head says of itself.
 *
 * @param writer whether it has a user
 * @param serving whether a write would be acknowledged now
 * @param joining nodes whose copies are being rebuilt
 * @param troubles by node, what is wrong with its copy
 */
public record HeadStatus(
        long epoch,
        boolean writer,
        boolean serving,
        List<String> joining,
        int rebuiltPercent,
        Map<String, String> troubles) {}
