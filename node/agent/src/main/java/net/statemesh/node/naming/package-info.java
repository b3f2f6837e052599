// SPDX-License-Identifier: Apache-2.0
/** The host names of pods. */
@NullMarked
package net.statemesh.node.naming;

import org.jspecify.annotations.NullMarked;
