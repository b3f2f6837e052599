// SPDX-License-Identifier: Apache-2.0
/** The formats of usage evidence, and its signatures. */
@NullMarked
package net.statemesh.metering.evidence;

import org.jspecify.annotations.NullMarked;
