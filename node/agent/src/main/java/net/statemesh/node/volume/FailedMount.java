// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

/**
 * A claim of a pod whose mount no longer reaches the volume.
 *
 * @param cause a clause such as "its block device is disconnected"
 */
record FailedMount(String podUid, String claim, String cause) {}
