// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.List;

/**
 * The event was added to the DAG.
 *
 * @param root whether it is its creator's first event in a frame
 * @param blocks the blocks that it decided, oldest first; usually none
 */
public record Accepted(boolean root, List<Block> blocks) implements Processed {
    public Accepted {
        blocks = List.copyOf(blocks);
    }
}
