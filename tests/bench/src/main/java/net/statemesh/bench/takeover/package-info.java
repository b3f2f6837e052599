// SPDX-License-Identifier: Apache-2.0
/** Measures how long a zone has no leader after its leading master dies. */
@NullMarked
package net.statemesh.bench.takeover;

import org.jspecify.annotations.NullMarked;
