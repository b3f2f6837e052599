// SPDX-License-Identifier: Apache-2.0
/** The archive of {@code statemesh support-bundle}. */
@NullMarked
package net.statemesh.launcher.support;

import org.jspecify.annotations.NullMarked;
