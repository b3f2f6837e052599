// SPDX-License-Identifier: Apache-2.0
/** {@code statemesh volumes}. */
@NullMarked
package net.statemesh.cli.volumes;

import org.jspecify.annotations.NullMarked;
