// SPDX-License-Identifier: Apache-2.0
/** Runs several components as threads of one process. Start with {@link net.statemesh.launcher.shared.SharedProcess}. */
@NullMarked
package net.statemesh.launcher.shared;

import org.jspecify.annotations.NullMarked;
