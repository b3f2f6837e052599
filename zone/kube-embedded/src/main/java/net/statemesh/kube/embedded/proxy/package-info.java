// SPDX-License-Identifier: Apache-2.0
/** Requests that are forwarded to kubelets and pods: logs, exec, attach, port-forward, proxies and usage. */
@NullMarked
package net.statemesh.kube.embedded.proxy;

import org.jspecify.annotations.NullMarked;
