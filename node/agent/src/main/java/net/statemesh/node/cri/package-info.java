// SPDX-License-Identifier: Apache-2.0
/** The container runtime client: CRI v1 and containerd's events over a Unix socket. */
@NullMarked
package net.statemesh.node.cri;

import org.jspecify.annotations.NullMarked;
