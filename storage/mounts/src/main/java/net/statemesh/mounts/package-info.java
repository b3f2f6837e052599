// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the file systems of {@code storage/files} in a zone. {@link net.statemesh.mounts.FilesDriver} mounts them on a
 * node, and {@link net.statemesh.mounts.ServiceMain} is the process in the pod of a metadata service.
 */
@NullMarked
package net.statemesh.mounts;

import org.jspecify.annotations.NullMarked;
