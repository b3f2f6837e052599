// SPDX-License-Identifier: Apache-2.0
/**
 * Settlement on the chain. Start with {@code PaymentsV2.sol}, and then {@code settle.Settlement}, which runs in the
 * billing process. All amounts are micro-dollars.
 */
@NullMarked
package net.statemesh.payments;

import org.jspecify.annotations.NullMarked;
