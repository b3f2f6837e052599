// SPDX-License-Identifier: Apache-2.0
/** Garbage collection of dependents and of the contents of namespaces and CRDs. */
@NullMarked
package net.statemesh.kube.embedded.gc;

import org.jspecify.annotations.NullMarked;
