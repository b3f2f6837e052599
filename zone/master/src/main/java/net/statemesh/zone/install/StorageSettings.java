// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

/**
 * The settings for installing StateMesh's storage on a cluster.
 *
 * @param kubeletFolder must be the same on all nodes
 * @param nearBuckets whether backups may use private addresses and plain HTTP
 */
public record StorageSettings(String kubeletFolder, boolean nearBuckets) {
    public static final String USUAL_KUBELET_FOLDER = "/var/lib/kubelet";
}
