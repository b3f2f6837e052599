// SPDX-License-Identifier: Apache-2.0
/** Turns the evidence of a billing period into charge lines. Pure. */
@NullMarked
package net.statemesh.metering.rating;

import org.jspecify.annotations.NullMarked;
