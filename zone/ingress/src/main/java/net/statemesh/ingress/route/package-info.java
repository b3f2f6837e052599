// SPDX-License-Identifier: Apache-2.0
/**
 * Maps hosts and paths to replicas. Routes are computed from Kubernetes objects, persisted, and replaced atomically.
 * Start with {@code KubernetesRoutes}.
 */
@NullMarked
package net.statemesh.ingress.route;

import org.jspecify.annotations.NullMarked;
