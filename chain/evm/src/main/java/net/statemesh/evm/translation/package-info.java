// SPDX-License-Identifier: Apache-2.0
/** Translates the hot basic blocks of contracts to JVM bytecode. */
@NullMarked
package net.statemesh.evm.translation;

import org.jspecify.annotations.NullMarked;
