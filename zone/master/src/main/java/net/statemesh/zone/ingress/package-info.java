// SPDX-License-Identifier: Apache-2.0
/** Grants hosts to Ingresses and Gateway API routes, and reports what the routers will not serve. */
@NullMarked
package net.statemesh.zone.ingress;

import org.jspecify.annotations.NullMarked;
