// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.util.List;

/**
 * Written last, once a backup has been downloaded and checked. It also holds what a new zone needs to continue the
 * backups. It is encrypted under the backup's name, so marking a backup requires the passphrase.
 *
 * @param sequence increases with each verified backup of the folder, whatever the clock says
 * @param volumeName the name of the volume's claim
 * @param storageClass empty if it is unknown
 * @param predecessors the ids of lost volumes whose backups this volume continues
 */
record VerificationMark(long sequence, String volumeName, String storageClass, int keep, List<String> predecessors) {}
