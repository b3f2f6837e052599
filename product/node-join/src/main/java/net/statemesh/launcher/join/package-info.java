// SPDX-License-Identifier: Apache-2.0
/**
 * Joins a machine to a zone, and removes it. Start with {@link net.statemesh.launcher.join.EnrolledJoin}.
 *
 * <p>Joining keeps no journal: each step inspects the machine, the zone and the chain, and does what is missing. The
 * node runs its own containerd, because the machine's may belong to Docker.
 */
@NullMarked
package net.statemesh.launcher.join;

import org.jspecify.annotations.NullMarked;
