// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import java.time.Duration;

/**
 * How long an operation waits for the zone to accept a request, so that it can withdraw one that is refused.
 *
 * @param isWanted if false, it waits only where its next step depends on the zone
 */
public record Waiting(boolean isWanted, Duration timeout) {}
