// SPDX-License-Identifier: Apache-2.0
/**
 * Runs upstream etcd and Kubernetes on the control machines of a zone.
 *
 * <p>{@code upstream} installs verified executables, {@code etcd} and {@code kubernetes} configure them, and
 * {@code service} keeps processes running. {@code checks} rejects a machine before anything is changed. The launcher
 * combines these with StateMesh's own components.
 */
@NullMarked
package net.statemesh.cluster;

import org.jspecify.annotations.NullMarked;
