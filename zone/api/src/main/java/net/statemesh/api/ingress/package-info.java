// SPDX-License-Identifier: Apache-2.0
/** How a zone reads Kubernetes' Ingresses: the master, which grants their hosts, and the routers, which serve them, read them alike. */
@NullMarked
package net.statemesh.api.ingress;

import org.jspecify.annotations.NullMarked;
