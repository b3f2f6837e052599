// SPDX-License-Identifier: Apache-2.0
/**
 * Closes billing periods: {@code PeriodClose} rates the stored evidence, and {@code Allocation} decides who pays whom.
 */
@NullMarked
package net.statemesh.billing.period;

import org.jspecify.annotations.NullMarked;
