// SPDX-License-Identifier: Apache-2.0
/** The persistent world state, and the journal of a block's changes. */
@NullMarked
package net.statemesh.evm.state;

import org.jspecify.annotations.NullMarked;
