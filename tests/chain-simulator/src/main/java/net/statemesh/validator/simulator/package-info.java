// SPDX-License-Identifier: Apache-2.0
/**
 * A deterministic simulation of whole chain nodes, with message loss, lost disk writes, crashes and validators that sign
 * twice. Start with {@code World}. {@code Checker} holds the invariants.
 */
@NullMarked
package net.statemesh.validator.simulator;

import org.jspecify.annotations.NullMarked;
