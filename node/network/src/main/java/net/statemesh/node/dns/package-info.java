// SPDX-License-Identifier: Apache-2.0
/** The DNS server that the pods of this node ask. */
@NullMarked
package net.statemesh.node.dns;

import org.jspecify.annotations.NullMarked;
