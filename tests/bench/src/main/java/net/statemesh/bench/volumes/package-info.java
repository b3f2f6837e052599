// SPDX-License-Identifier: Apache-2.0
/** The speed of volumes. */
@NullMarked
package net.statemesh.bench.volumes;

import org.jspecify.annotations.NullMarked;
