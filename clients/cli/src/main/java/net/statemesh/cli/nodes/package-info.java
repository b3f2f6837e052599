// SPDX-License-Identifier: Apache-2.0
/** The commands that list, inspect, cordon and drain nodes. */
@NullMarked
package net.statemesh.cli.nodes;

import org.jspecify.annotations.NullMarked;
