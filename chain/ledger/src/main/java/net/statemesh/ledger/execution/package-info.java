// SPDX-License-Identifier: Apache-2.0
/** Executes a block plan to produce a block. */
@NullMarked
package net.statemesh.ledger.execution;

import org.jspecify.annotations.NullMarked;
