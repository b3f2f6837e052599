// SPDX-License-Identifier: Apache-2.0
/**
 * Mounts volumes as file systems, and implements the CSI driver.
 *
 * <p>On a cluster, the helpers of a mount run in the mount namespace and cgroup of the container's shim, which outlives
 * an upgrade of the pod.
 *
 * <p>The target pod of a live migration gets an empty standby folder until it asks for the volume (ADR 97). The driver
 * therefore mounts a {@code MULTI_NODE_MULTI_WRITER} volume only when it is published and the pod is known.
 */
@NullMarked
package net.statemesh.storage.mount;

import org.jspecify.annotations.NullMarked;
