// SPDX-License-Identifier: Apache-2.0
/** Pure decisions about which Ingress or application gets a host, and which warnings an Ingress gets. */
@NullMarked
package net.statemesh.zone.plan.ingress;

import org.jspecify.annotations.NullMarked;
