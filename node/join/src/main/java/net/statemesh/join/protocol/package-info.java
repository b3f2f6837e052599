// SPDX-License-Identifier: Apache-2.0
/** The messages between a machine and the enrollment service. Pure. */
@NullMarked
package net.statemesh.join.protocol;

import org.jspecify.annotations.NullMarked;
