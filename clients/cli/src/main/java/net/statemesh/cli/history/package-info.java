// SPDX-License-Identifier: Apache-2.0
/** Renders the 30-day event history of an application or node. */
@NullMarked
package net.statemesh.cli.history;

import org.jspecify.annotations.NullMarked;
