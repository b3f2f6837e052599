// SPDX-License-Identifier: Apache-2.0
/** Watch streams. Start at {@code Watches}. */
@NullMarked
package net.statemesh.kube.embedded.watch;

import org.jspecify.annotations.NullMarked;
