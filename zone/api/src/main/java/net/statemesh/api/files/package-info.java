// SPDX-License-Identifier: Apache-2.0
/**
 * The {@code FileSystem} resource, and the names on which the master, the volume controller, nodes and the CLI agree.
 */
@NullMarked
package net.statemesh.api.files;

import org.jspecify.annotations.NullMarked;
