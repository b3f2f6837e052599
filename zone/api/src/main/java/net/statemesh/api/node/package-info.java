// SPDX-License-Identifier: Apache-2.0
/** Derives a node's liveness, drain state and election status, so that all components agree on them. */
@NullMarked
package net.statemesh.api.node;

import org.jspecify.annotations.NullMarked;
