// SPDX-License-Identifier: Apache-2.0
/** Reads, follows and rotates container logs in the CRI format. */
@NullMarked
package net.statemesh.node.logs;

import org.jspecify.annotations.NullMarked;
