// SPDX-License-Identifier: Apache-2.0
/** The lifecycle of a pod from binding to removal: a pure plan, and the worker that executes it. */
@NullMarked
package net.statemesh.node.pod;

import org.jspecify.annotations.NullMarked;
