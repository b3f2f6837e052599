// SPDX-License-Identifier: Apache-2.0
/** Converts a pod's spec to CRI sandbox and container configurations. */
@NullMarked
package net.statemesh.node.container;

import org.jspecify.annotations.NullMarked;
