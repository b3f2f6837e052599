// SPDX-License-Identifier: Apache-2.0
/** Runs operating system commands. */
@NullMarked
package net.statemesh.node.process;

import org.jspecify.annotations.NullMarked;
