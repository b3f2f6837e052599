// SPDX-License-Identifier: Apache-2.0
/** Applies pod limits and measures resource usage through cgroups. */
@NullMarked
package net.statemesh.node.usage;

import org.jspecify.annotations.NullMarked;
