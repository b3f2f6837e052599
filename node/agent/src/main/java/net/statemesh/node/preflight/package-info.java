// SPDX-License-Identifier: Apache-2.0
/** Detects a machine's capabilities and class, and checks the node minimum. */
@NullMarked
package net.statemesh.node.preflight;

import org.jspecify.annotations.NullMarked;
