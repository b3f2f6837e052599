// SPDX-License-Identifier: Apache-2.0
/**
 * The connection log, which traces a complaint to a project. Start at {@link net.statemesh.node.trace.ConnectionLog}.
 *
 * <p>Logs stay on their machines, because a central one would grow with the zone. A query needs the administrator's
 * certificate, because all users of a machine share its mesh address. A released address loses its translations, so
 * that the next pod cannot inherit them.
 */
@NullMarked
package net.statemesh.node.trace;

import org.jspecify.annotations.NullMarked;
