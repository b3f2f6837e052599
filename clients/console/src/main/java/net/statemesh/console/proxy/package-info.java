// SPDX-License-Identifier: Apache-2.0
/**
 * Forwards requests to the zone's services. It adds no credentials but the user's own token, so each service decides
 * what the user may do.
 */
@NullMarked
package net.statemesh.console.proxy;

import org.jspecify.annotations.NullMarked;
