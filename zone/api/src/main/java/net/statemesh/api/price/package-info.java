// SPDX-License-Identifier: Apache-2.0
/** Amounts of money and prices. {@link net.statemesh.api.price.Meter#charge} prices both estimates and bills. */
@NullMarked
package net.statemesh.api.price;

import org.jspecify.annotations.NullMarked;
