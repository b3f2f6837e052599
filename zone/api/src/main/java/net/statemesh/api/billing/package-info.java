// SPDX-License-Identifier: Apache-2.0
/** What the billing service shares with its clients and with the master. */
@NullMarked
package net.statemesh.api.billing;

import org.jspecify.annotations.NullMarked;
