// SPDX-License-Identifier: Apache-2.0
/** Reads snapshots, and serves snapshots and backups to the nodes that restore them. */
@NullMarked
package net.statemesh.volumes.source;

import org.jspecify.annotations.NullMarked;
