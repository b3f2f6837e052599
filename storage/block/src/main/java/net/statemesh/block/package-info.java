// SPDX-License-Identifier: Apache-2.0
/**
 * Implements volume replication as pure logic, without clocks, threads or I/O of its own. In class names, a "head" is
 * the primary of a volume and a "copy" is a replica.
 *
 * <p>Start with {@link net.statemesh.block.head.Head}, which replicates writes, and
 * {@link net.statemesh.block.store.CopyStore}, which stores them. {@link net.statemesh.block.catalog.Catalog} records
 * which node may write. ADR 43 gives the reasons.
 *
 * <p>Five rules keep every acknowledged write. First, a write is acknowledged when every in-sync replica has synced it,
 * and the primary continues without a replica only after the catalog has removed it from that set. Second, a replica
 * rejects epochs below the highest that it has seen, so a new primary fences the old one by reaching a single replica.
 * Third, the primary serves reads only while it holds a lease from every in-sync replica, which blocks a newer primary.
 * Fourth, a new primary makes the replicas equal, by a digest of each extent, before it serves requests. Fifth, a
 * replica whose disk was erased has a new identity, and does not count until it is rebuilt.
 */
@NullMarked
package net.statemesh.block;

import org.jspecify.annotations.NullMarked;
