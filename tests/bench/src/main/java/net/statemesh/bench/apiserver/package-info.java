// SPDX-License-Identifier: Apache-2.0
/** Measures the embedded API server under watches and writes, as its clients see it. */
@NullMarked
package net.statemesh.bench.apiserver;

import org.jspecify.annotations.NullMarked;
