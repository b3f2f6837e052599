// SPDX-License-Identifier: Apache-2.0
/** Compares the latency and throughput of a volume with those of plain files. */
@NullMarked
package net.statemesh.bench.volumes;

import org.jspecify.annotations.NullMarked;
