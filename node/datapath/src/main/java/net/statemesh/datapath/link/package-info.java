// SPDX-License-Identifier: Apache-2.0
/** Gives each pod a veth pair and an address from the node's range. */
@NullMarked
package net.statemesh.datapath.link;

import org.jspecify.annotations.NullMarked;
