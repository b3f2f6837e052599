// SPDX-License-Identifier: Apache-2.0
/** Typed access to the contracts {@code Payments}, {@code PaymentsV2} and {@code Stablecoin}. */
@NullMarked
package net.statemesh.payments.contract;

import org.jspecify.annotations.NullMarked;
