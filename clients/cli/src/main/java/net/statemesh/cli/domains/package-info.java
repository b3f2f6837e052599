// SPDX-License-Identifier: Apache-2.0
/** Customers' own domains. */
@NullMarked
package net.statemesh.cli.domains;

import org.jspecify.annotations.NullMarked;
