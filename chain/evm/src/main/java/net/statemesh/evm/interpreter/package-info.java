// SPDX-License-Identifier: Apache-2.0
/** The EVM bytecode interpreter. */
@NullMarked
package net.statemesh.evm.interpreter;

import org.jspecify.annotations.NullMarked;
