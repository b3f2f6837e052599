// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import java.time.Instant;

/**
 * The runtime's status of one sandbox.
 *
 * @param ip the pod's address, or empty while it has none
 */
public record SandboxView(String id, int attempt, boolean ready, Instant createdAt, String ip) {}
