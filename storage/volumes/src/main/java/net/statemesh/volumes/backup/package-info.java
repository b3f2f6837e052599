// SPDX-License-Identifier: Apache-2.0
/** Backups in a customer's own bucket: incremental, encrypted, and proven by restoring them. docs/formats.md has the layout. */
@NullMarked
package net.statemesh.volumes.backup;

import org.jspecify.annotations.NullMarked;
