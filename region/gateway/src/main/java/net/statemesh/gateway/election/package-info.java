// SPDX-License-Identifier: Apache-2.0
/** Elects a zone's active gateway, without the API server or the chain. Start at {@code Election}. */
@NullMarked
package net.statemesh.gateway.election;

import org.jspecify.annotations.NullMarked;
