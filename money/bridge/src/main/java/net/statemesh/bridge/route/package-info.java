// SPDX-License-Identifier: Apache-2.0
/** The contracts of a route: deployment, sending transfers, and the decisions of its committee. */
@NullMarked
package net.statemesh.bridge.route;

import org.jspecify.annotations.NullMarked;
