// SPDX-License-Identifier: Apache-2.0
/** The Tower Service: builds one operator's Time Tower. {@code docs/chain/towers.md} has the rules. */
@NullMarked
package net.statemesh.tower;

import org.jspecify.annotations.NullMarked;
