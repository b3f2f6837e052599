// SPDX-License-Identifier: Apache-2.0
/**
 * Maps hosts and paths to replicas. Routes are computed from Kubernetes objects, persisted, and replaced atomically.
 * Start with {@code KubernetesRoutes}.
 *
 * <p>Each kind of guard comes from the longest path that sets it, so adding a guard never removes another. Backends are
 * not identified by pod addresses, because the request that wakes an application without pods would pass unguarded.
 *
 * <p>A router without stored routes does not listen until it has synced, because it would return 404 for existing
 * applications. Until it has listed the suspensions, it serves only the projects in its stored routes.
 */
@NullMarked
package net.statemesh.ingress.route;

import org.jspecify.annotations.NullMarked;
