// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.metadata;

/**
 * Marks a slot of a file for the compactor.
 *
 * @param dataVersion the file's version when the slot was marked, so that the compactor does not remove a newer mark
 * @param rewrite whether all data is rewritten, which empties objects that are mostly unreferenced
 */
public record Compaction(long dataVersion, boolean rewrite) {}
