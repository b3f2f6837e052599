// SPDX-License-Identifier: Apache-2.0
/** Grants Ingresses their hosts, and tells their owners what is not served. Routers do the serving. */
@NullMarked
package net.statemesh.zone.ingress;

import org.jspecify.annotations.NullMarked;
