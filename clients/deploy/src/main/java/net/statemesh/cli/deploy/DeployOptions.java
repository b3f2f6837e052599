// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import java.time.Duration;

/**
 * How a request is carried out.
 *
 * @param onlyNew fail if a different application with the same name exists
 * @param waits return when the change serves, and not as soon as the zone has accepted it
 * @param timeout for the rollout of each application
 */
public record DeployOptions(boolean onlyNew, boolean waits, Duration timeout) {
    public static final DeployOptions DEFAULT = new DeployOptions(false, true, Duration.ofMinutes(5));
}
