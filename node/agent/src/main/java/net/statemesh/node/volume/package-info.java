// SPDX-License-Identifier: Apache-2.0
/** Prepares the volumes of pods as folders on the node. */
@NullMarked
package net.statemesh.node.volume;

import org.jspecify.annotations.NullMarked;
