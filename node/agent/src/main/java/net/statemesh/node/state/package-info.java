// SPDX-License-Identifier: Apache-2.0
/** The agent's state on disk. */
@NullMarked
package net.statemesh.node.state;

import org.jspecify.annotations.NullMarked;
