// SPDX-License-Identifier: Apache-2.0
/**
 * The logic of a chain node. It has no clock, threads or network of its own, so simulations run it in virtual time.
 * Start with {@link net.statemesh.validator.core.ChainCore}.
 */
@NullMarked
package net.statemesh.validator.core;

import org.jspecify.annotations.NullMarked;
