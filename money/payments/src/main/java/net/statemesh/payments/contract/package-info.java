// SPDX-License-Identifier: Apache-2.0
/** Typed access to the contracts {@code Payments} and {@code Stablecoin}. */
@NullMarked
package net.statemesh.payments.contract;

import org.jspecify.annotations.NullMarked;
