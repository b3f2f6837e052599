// SPDX-License-Identifier: Apache-2.0
/** The objects through which the region service, the nodes, the routers and the CLI communicate. */
@NullMarked
package net.statemesh.api.region;

import org.jspecify.annotations.NullMarked;
