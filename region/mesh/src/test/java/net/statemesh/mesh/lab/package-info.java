// SPDX-License-Identifier: Apache-2.0
/** Builds machines, NATs and pods in namespaces that have no link to the host's network. It needs root. */
@NullMarked
package net.statemesh.mesh.lab;

import org.jspecify.annotations.NullMarked;
