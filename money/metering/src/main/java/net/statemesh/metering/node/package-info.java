// SPDX-License-Identifier: Apache-2.0
/** Records, signs and queues usage on a node. */
@NullMarked
package net.statemesh.metering.node;

import org.jspecify.annotations.NullMarked;
