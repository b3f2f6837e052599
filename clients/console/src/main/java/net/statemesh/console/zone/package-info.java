// SPDX-License-Identifier: Apache-2.0
/** How the console reaches its zone: the configuration, and the clients of the API server and of other services. */
@NullMarked
package net.statemesh.console.zone;

import org.jspecify.annotations.NullMarked;
