// SPDX-License-Identifier: Apache-2.0
/** Keeps a pod of a StatefulSet from running twice. */
@NullMarked
package net.statemesh.node.stateful;

import org.jspecify.annotations.NullMarked;
