// SPDX-License-Identifier: Apache-2.0
/** Offers the client library's operations to the console's pages. Start with {@code OperationRoutes}. */
@NullMarked
package net.statemesh.console.operations;

import org.jspecify.annotations.NullMarked;
