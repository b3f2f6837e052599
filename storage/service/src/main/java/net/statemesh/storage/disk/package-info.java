// SPDX-License-Identifier: Apache-2.0
/** The copies on this node's disk. */
@NullMarked
package net.statemesh.storage.disk;

import org.jspecify.annotations.NullMarked;
