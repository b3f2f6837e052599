// SPDX-License-Identifier: Apache-2.0
/**
 * Warns, pauses and resumes projects. {@code Funding} decides, and {@code FundsController} acts.
 *
 * <p>To resume, a project must afford what it ran before, so it never alternates between the two states. A lower spend
 * limit caps only later periods, so an owner cannot avoid paying for past usage.
 */
@NullMarked
package net.statemesh.billing.funds;

import org.jspecify.annotations.NullMarked;
