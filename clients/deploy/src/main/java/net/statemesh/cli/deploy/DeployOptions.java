// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.time.Duration;
import java.util.Set;

/**
 * How a request is carried out.
 *
 * @param onlyNew fail if the request would change an existing object; an identical one is accepted
 * @param waits return when the change serves, and not as soon as the zone has accepted it. Dependencies between
 *     objects are awaited in either case.
 * @param timeout for the rollout of each object
 * @param accepted the losses that the user has asked for
 */
public record DeployOptions(boolean onlyNew, boolean waits, Duration timeout, Set<Loss> accepted) {
    public static final DeployOptions DEFAULT = new DeployOptions(false, true, Duration.ofMinutes(5), Set.of());
}
