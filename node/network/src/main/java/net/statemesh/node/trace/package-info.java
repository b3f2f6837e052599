// SPDX-License-Identifier: Apache-2.0
/** The connection log, which traces a complaint to a project. Start at {@link net.statemesh.node.trace.ConnectionLog}. */
@NullMarked
package net.statemesh.node.trace;

import org.jspecify.annotations.NullMarked;
