// SPDX-License-Identifier: Apache-2.0
/** Who gets a host where Ingresses and applications want it, and what the owner of an Ingress is told. */
@NullMarked
package net.statemesh.zone.plan.ingress;

import org.jspecify.annotations.NullMarked;
