// SPDX-License-Identifier: Apache-2.0
/** What joining and the node service both need to know about an enrolled node's containerd. */
@NullMarked
package net.statemesh.launcher.containerd;

import org.jspecify.annotations.NullMarked;
