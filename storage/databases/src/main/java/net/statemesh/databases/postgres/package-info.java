// SPDX-License-Identifier: Apache-2.0
/**
 * Runs PostgreSQL and pgBackRest. Start at {@link net.statemesh.databases.postgres.PostgresEngine}.
 *
 * <p>pgBackRest uploads finished WAL segments, and {@code WalTail} the unfinished one. PostgreSQL cannot recover to a
 * time after the last commit, so after changes, {@code Marks} commits an empty transaction. Once that mark is in the
 * bucket, it extends the {@code Coverage}, against which every restore is checked.
 *
 * <p>Discarded WAL, another bucket and a major upgrade each cause a gap, which triggers a full backup. A recoverable
 * range lasts from the oldest backup after one gap to the next gap. If the bucket has a later mark than the volume
 * knows, the volume was set back, and the agent uploads nothing.
 *
 * <p>Creation, restores and major upgrades fill a separate folder, which one rename commits. A database that has run is
 * never initialized again. Test restores use the volume, because the node's disk is not encrypted.
 */
@NullMarked
package net.statemesh.databases.postgres;

import org.jspecify.annotations.NullMarked;
