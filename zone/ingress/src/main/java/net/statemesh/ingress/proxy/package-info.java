// SPDX-License-Identifier: Apache-2.0
/**
 * Forwards traffic between clients (the <em>front</em>) and replicas (the <em>back</em>). A request stays on one event
 * loop, and its bytes are streamed. A sweep checks deadlines once a second. Start with {@code Exchange}.
 */
@NullMarked
package net.statemesh.ingress.proxy;

import org.jspecify.annotations.NullMarked;
