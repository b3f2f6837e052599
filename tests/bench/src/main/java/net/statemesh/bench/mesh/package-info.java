// SPDX-License-Identifier: Apache-2.0
/** Measures the WireGuard mesh and the distribution of its membership. */
@NullMarked
package net.statemesh.bench.mesh;

import org.jspecify.annotations.NullMarked;
