// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

/**
 * How StateMesh's own storage is brought to a cluster.
 *
 * @param kubeletFolder the same on all nodes
 * @param nearBuckets whether backups may go to private addresses, and without TLS
 */
public record StorageSettings(String kubeletFolder, boolean nearBuckets) {
    public static final String USUAL_KUBELET_FOLDER = "/var/lib/kubelet";
}
