// SPDX-License-Identifier: Apache-2.0
/** Writes Kubernetes Events about pods. */
@NullMarked
package net.statemesh.node.event;

import org.jspecify.annotations.NullMarked;
