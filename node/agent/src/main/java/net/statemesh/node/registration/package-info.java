// SPDX-License-Identifier: Apache-2.0
/** Maintains the Node object and its Lease. */
@NullMarked
package net.statemesh.node.registration;

import org.jspecify.annotations.NullMarked;
