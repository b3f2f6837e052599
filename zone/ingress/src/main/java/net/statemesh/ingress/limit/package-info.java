// SPDX-License-Identifier: Apache-2.0
/** Rate limits, and counters of usage and rejections. */
@NullMarked
package net.statemesh.ingress.limit;

import org.jspecify.annotations.NullMarked;
