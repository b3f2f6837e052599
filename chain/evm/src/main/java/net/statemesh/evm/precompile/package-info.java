// SPDX-License-Identifier: Apache-2.0
/** Precompiled contracts. */
@NullMarked
package net.statemesh.evm.precompile;

import org.jspecify.annotations.NullMarked;
