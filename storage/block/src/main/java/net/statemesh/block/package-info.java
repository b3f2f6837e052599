// SPDX-License-Identifier: Apache-2.0
/**
 * Implements volume replication as pure logic, without clocks, threads or I/O of its own. In class names, a "head" is
 * the primary of a volume and a "copy" is a replica.
 *
 * <p>Start with {@link net.statemesh.block.head.Head}, which replicates writes, and
 * {@link net.statemesh.block.store.CopyStore}, which stores them. {@link net.statemesh.block.catalog.Catalog} records
 * which node may write. docs/internals/storage.md describes the design.
 */
@NullMarked
package net.statemesh.block;

import org.jspecify.annotations.NullMarked;
