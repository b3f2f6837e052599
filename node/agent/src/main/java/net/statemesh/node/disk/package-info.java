// SPDX-License-Identifier: Apache-2.0
/** Measures the disk space of pods that a kubelet leaves out of its statistics. Start at {@link DiskUse}. */
@NullMarked
package net.statemesh.node.disk;

import org.jspecify.annotations.NullMarked;
