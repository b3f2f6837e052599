// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Word;

/**
 * Where towers are in time. Only slots in which the chain makes a block are counted.
 *
 * @param slot the running one
 * @param epoch the latest one whose end began a judgement; 0 before the first
 * @param judgedSlot the last slot of that judgement
 * @param judgedSlots how many it looks at
 * @param isJudging whether it has zones left to do: towers then have verdicts of two epochs
 * @param rewardWei what a proof earns now
 */
public record TowerClock(long slot, long epoch, long judgedSlot, int judgedSlots, boolean isJudging, Word rewardWei) {}
