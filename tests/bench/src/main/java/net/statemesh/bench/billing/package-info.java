// SPDX-License-Identifier: Apache-2.0
/** The benchmark of closing a billing period. */
@NullMarked
package net.statemesh.bench.billing;

import org.jspecify.annotations.NullMarked;
