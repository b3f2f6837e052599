// SPDX-License-Identifier: Apache-2.0
/** The client of the billing service. */
@NullMarked
package net.statemesh.cli.billing;

import org.jspecify.annotations.NullMarked;
