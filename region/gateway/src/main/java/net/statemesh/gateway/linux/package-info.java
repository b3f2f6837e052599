// SPDX-License-Identifier: Apache-2.0
/** The gateway's WireGuard interface, routes and packet filter. They outlive the process. */
@NullMarked
package net.statemesh.gateway.linux;

import org.jspecify.annotations.NullMarked;
