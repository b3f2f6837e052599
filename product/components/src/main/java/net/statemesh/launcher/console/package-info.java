// SPDX-License-Identifier: Apache-2.0
/** Starts the console and the audit trail in each kind of zone, and writes the embedded API server's audit log. */
@NullMarked
package net.statemesh.launcher.console;

import org.jspecify.annotations.NullMarked;
