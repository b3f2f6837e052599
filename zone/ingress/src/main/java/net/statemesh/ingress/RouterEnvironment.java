// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;

/**
 * The router's external dependencies, which tests replace.
 *
 * @param clock for certificates, logs and rate limits
 * @param sweepsItself if false, the caller runs {@link Router#sweep}
 * @param watches if false, the caller supplies {@link Router#routes} instead of the API server
 * @param patience how long a router without saved routes waits for the API server at startup
 * @param sharesPorts see {@link Router#startSharingPorts}
 */
record RouterEnvironment(
        Clock clock,
        SecureRandom random,
        boolean sweepsItself,
        boolean watches,
        Duration patience,
        Natives natives,
        boolean sharesPorts) {
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(2);

    static RouterEnvironment real(boolean sharesPorts) {
        return new RouterEnvironment(
                Clock.systemUTC(), new SecureRandom(), true, true, STARTUP_TIMEOUT, Natives.found(), sharesPorts);
    }
}
