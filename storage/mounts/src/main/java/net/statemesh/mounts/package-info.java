// SPDX-License-Identifier: Apache-2.0
/**
 * Runs the file systems of {@code storage/files} in a zone. {@link net.statemesh.mounts.FilesDriver} mounts them on a
 * node, and {@link net.statemesh.mounts.ServiceMain} is the process in the pod of a metadata service.
 *
 * <p>A kubelet mounts volumes before the pod's network namespace exists, so the kernel mount comes first, and the
 * daemon starts when the sandbox appears. The service's pod is the first to contact the bucket, so no control component
 * connects to a customer's endpoint.
 */
@NullMarked
package net.statemesh.mounts;

import org.jspecify.annotations.NullMarked;
