// SPDX-License-Identifier: Apache-2.0
/**
 * The volume controller. It provisions a replicated block volume or a file system for each PersistentVolumeClaim of
 * StateMesh's storage classes, and manages resizing, snapshots, backups, restores and deletion. It translates between
 * the Kubernetes API and the storage catalog. It is not in the data path, except while a volume is being restored.
 *
 * <p>Start with {@code VolumeController}, the control loop, and {@code Reconciliation}, which handles one volume. The
 * package {@code backup} writes and reads backups in S3, {@code source} serves restored data to the nodes, and
 * {@code cluster} manages certificates and voters in all but local zones.
 *
 * <p>The controller creates PersistentVolumes itself, because CSI's controller calls would need sidecar images from a
 * public registry. Kubernetes counts only claims against a storage quota, so it keeps a second ResourceQuota,
 * {@code statemesh-snapshots}, for the space that snapshots have left.
 */
@NullMarked
package net.statemesh.volumes;

import org.jspecify.annotations.NullMarked;
