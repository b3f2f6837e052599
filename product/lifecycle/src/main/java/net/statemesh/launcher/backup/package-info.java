// SPDX-License-Identifier: Apache-2.0
/**
 * Backs up and restores the state of a zone on one machine: the API store with the volume keys, the CAs, and the images.
 *
 * <p>Start with {@link net.statemesh.launcher.backup.ZoneBackup} and {@link net.statemesh.launcher.backup.ZoneRestore}.
 */
@NullMarked
package net.statemesh.launcher.backup;

import org.jspecify.annotations.NullMarked;
