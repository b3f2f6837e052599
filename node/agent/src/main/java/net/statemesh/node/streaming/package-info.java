// SPDX-License-Identifier: Apache-2.0
/**
 * Interactive sessions: raw upgraded connections between the API server and the runtime.
 *
 * <p>The agent splices the connections without parsing them, because containerd already implements kubectl's streaming
 * protocols.
 */
@NullMarked
package net.statemesh.node.streaming;

import org.jspecify.annotations.NullMarked;
