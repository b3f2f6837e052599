// SPDX-License-Identifier: Apache-2.0
/** Transaction tracers. */
@NullMarked
package net.statemesh.evm.trace;

import org.jspecify.annotations.NullMarked;
