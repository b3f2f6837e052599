// SPDX-License-Identifier: Apache-2.0
/** Warns, pauses and resumes projects. {@code Funding} decides, and {@code FundsController} acts. */
@NullMarked
package net.statemesh.billing.funds;

import org.jspecify.annotations.NullMarked;
