// SPDX-License-Identifier: Apache-2.0
/** What a head asks of a copy, and how the copy answers and fences. */
@NullMarked
package net.statemesh.block.copy;

import org.jspecify.annotations.NullMarked;
