// SPDX-License-Identifier: Apache-2.0
/**
 * The Tower Service, which computes one operator's Time Tower proofs and submits one to the chain in each slot. Start with
 * {@code TowerService}; {@code docs/chain/towers.md} describes the rules.
 */
@NullMarked
package net.statemesh.tower;

import org.jspecify.annotations.NullMarked;
