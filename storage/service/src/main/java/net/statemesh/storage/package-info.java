// SPDX-License-Identifier: Apache-2.0
/**
 * Implements the storage service of a node: volume replicas on its disk, the primaries of the volumes that it mounts, a
 * voter of the volume catalog, and the CSI driver. It does not use the Kubernetes API, so volumes keep working while
 * the control plane is unavailable.
 *
 * <p>Start with {@link net.statemesh.storage.StorageService}. The module {@code storage/block} has the replication
 * rules.
 */
@NullMarked
package net.statemesh.storage;

import org.jspecify.annotations.NullMarked;
