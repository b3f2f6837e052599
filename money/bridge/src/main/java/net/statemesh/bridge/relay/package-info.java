// SPDX-License-Identifier: Apache-2.0
/** Collects signatures and completes transfers. Nothing here is trusted, and nothing keeps durable state. */
@NullMarked
package net.statemesh.bridge.relay;

import org.jspecify.annotations.NullMarked;
