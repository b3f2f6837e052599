// SPDX-License-Identifier: Apache-2.0
/**
 * The pure scheduler, which chooses nodes and explains its choices. Start with {@code SchedulingCore}.
 *
 * <p>Each watch event and each decision updates one in-memory ledger. Filters that depend only on the node are cached
 * for each set of constraints. The others run on the nodes in order of free capacity until 100 fit, and the highest
 * score wins. If prices or tower heights ever outweigh load, that order must follow them.
 *
 * <p>Unlike kube-scheduler, the search neither samples nor rotates nodes, and ties break by name. A decision can
 * therefore be replayed and explained, and a ledger that is rebuilt from scratch must decide the same. Gangs hold no
 * capacity while they wait, because they could deadlock each other.
 */
@NullMarked
package net.statemesh.zone.scheduler;

import org.jspecify.annotations.NullMarked;
