// SPDX-License-Identifier: Apache-2.0
/**
 * Gives data backups that its owner has not configured: the volumes of Redis databases and of templates, and restored
 * databases. Start with {@code BackupController}.
 */
@NullMarked
package net.statemesh.zone.backup;

import org.jspecify.annotations.NullMarked;
