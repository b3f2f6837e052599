// SPDX-License-Identifier: Apache-2.0
/** Protects an operator's machine and its networks from pods and from other operators. */
@NullMarked
package net.statemesh.node.host;

import org.jspecify.annotations.NullMarked;
