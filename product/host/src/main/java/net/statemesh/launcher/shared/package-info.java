// SPDX-License-Identifier: Apache-2.0
/**
 * Runs several components as threads of one process. Start with {@link net.statemesh.launcher.shared.SharedProcess}.
 *
 * <p>A failure ends the process only if the component cannot be restarted inside it, because it does not stop in time
 * or an earlier run has left its port in use. A thread logs for the component that created it.
 */
@NullMarked
package net.statemesh.launcher.shared;

import org.jspecify.annotations.NullMarked;
