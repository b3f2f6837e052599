// SPDX-License-Identifier: Apache-2.0
/**
 * The enrollment service, which runs on every control machine.
 *
 * <p>Each application is first added to a journal by compare-and-set, which orders concurrent ones without a leader.
 * The terms of an unvouched node are wrapped, so that a service that does not know tiers refuses the node instead of
 * treating it as vouched for.
 */
@NullMarked
package net.statemesh.join.server;

import org.jspecify.annotations.NullMarked;
