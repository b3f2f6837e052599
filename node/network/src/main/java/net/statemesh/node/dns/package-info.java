// SPDX-License-Identifier: Apache-2.0
/** The cluster DNS server for this node's pods. */
@NullMarked
package net.statemesh.node.dns;

import org.jspecify.annotations.NullMarked;
