// SPDX-License-Identifier: Apache-2.0
/**
 * Installs verified executables of etcd and Kubernetes. Start with
 * {@link net.statemesh.cluster.upstream.UpstreamInstaller}.
 */
@NullMarked
package net.statemesh.cluster.upstream;

import org.jspecify.annotations.NullMarked;
