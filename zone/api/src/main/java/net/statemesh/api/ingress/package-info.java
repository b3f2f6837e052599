// SPDX-License-Identifier: Apache-2.0
/**
 * Interprets Kubernetes Ingresses. The master, which grants hosts, and the routers, which serve them, share this code.
 * Start with {@code IngressRules}.
 */
@NullMarked
package net.statemesh.api.ingress;

import org.jspecify.annotations.NullMarked;
