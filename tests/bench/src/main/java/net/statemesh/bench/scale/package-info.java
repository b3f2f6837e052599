// SPDX-License-Identifier: Apache-2.0
/** Measures how the components of a zone on upstream Kubernetes grow with simulated nodes and their applications. */
@NullMarked
package net.statemesh.bench.scale;

import org.jspecify.annotations.NullMarked;
