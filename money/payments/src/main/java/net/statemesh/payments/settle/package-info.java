// SPDX-License-Identifier: Apache-2.0
/**
 * Connects a zone's ledger to its pot. All progress is in the ledger or on the chain, so the process can be killed at
 * any point.
 */
@NullMarked
package net.statemesh.payments.settle;

import org.jspecify.annotations.NullMarked;
