// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import net.statemesh.evm.type.Word;

/**
 * The slot clock of the towers, which counts only slots that contain a block.
 *
 * @param slot the current slot
 * @param epoch the latest epoch whose end started a judgement; 0 before the first
 * @param judgedSlot that judgement's last slot
 * @param judgedSlots its number of slots
 * @param isJudging whether zones remain to be judged, so that verdicts are from two epochs
 * @param rewardWei the current reward per proof
 */
public record TowerClock(long slot, long epoch, long judgedSlot, int judgedSlots, boolean isJudging, Word rewardWei) {}
