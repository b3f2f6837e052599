// SPDX-License-Identifier: Apache-2.0
/** Configures kube-apiserver and kube-controller-manager for a zone whose nodes and customers are not trusted. */
@NullMarked
package net.statemesh.cluster.kubernetes;

import org.jspecify.annotations.NullMarked;
