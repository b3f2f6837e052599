// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

/**
 * A summary of one pod, for detecting changes.
 *
 * @param fingerprint changes when a sandbox or container is created, is removed or changes state
 */
public record PodGlance(String podUid, String namespace, String name, String fingerprint) {}
