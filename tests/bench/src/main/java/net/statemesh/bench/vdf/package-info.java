// SPDX-License-Identifier: Apache-2.0
/** Measures the speed of computing and verifying Time Tower proofs. */
@NullMarked
package net.statemesh.bench.vdf;

import org.jspecify.annotations.NullMarked;
