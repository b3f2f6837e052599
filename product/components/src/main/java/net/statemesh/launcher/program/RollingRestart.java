// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Restarts storage services one at a time, so that no volume loses two replicas at once. After each restart it waits until the service is back
 * and nothing is out of sync that was in sync before. Problems that existed before do not block it: a restart only pauses a degraded volume,
 * while an expired certificate would stop it.
 */
final class RollingRestart {
    /** How long to wait for existing problems, such as a rebuild, before the first restart. */
    static final Duration SETTLING = Duration.ofMinutes(1);

    /** How long a restarted service may take to return and catch up. */
    static final Duration CATCHING_UP = Duration.ofMinutes(5);

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Logger LOG = Logger.getLogger(RollingRestart.class.getName());

    /** The storage services of a zone, and the passing of time. */
    interface Services {
        /** The running services that still use a replaced certificate. */
        List<String> outdated() throws IOException;

        /** Terminates a service, which the supervisor then starts again. */
        void terminate(String service) throws IOException;

        /** What is not in sync in the whole zone; a service that does not respond is a problem too. */
        Set<String> problems() throws IOException;

        void pause(Duration duration) throws InterruptedException;
    }

    private final Services services;

    RollingRestart(Services services) {
        this.services = services;
    }

    /** Returns false if it stopped early because a service did not catch up; the remaining ones then keep running. */
    boolean run() throws IOException, InterruptedException {
        if (services.outdated().isEmpty()) {
            return true;
        }
        Set<String> tolerated = awaitNoneBut(Set.of(), SETTLING);
        for (String service : services.outdated()) {
            if (!services.outdated().contains(service)) {
                continue; // it restarted for another reason meanwhile
            }
            LOG.log(Level.INFO, "component={0} event=certificate-renewed", service);
            services.terminate(service);
            Set<String> remaining = awaitNoneBut(tolerated, CATCHING_UP);
            if (!remaining.isEmpty()) {
                LOG.log(Level.WARNING, "component={0} event=renewal-postponed reason=\"{1}\"", new Object[] {
                    service, String.join("; ", remaining)
                });
                return false;
            }
        }
        return true;
    }

    /** Returns the problems outside {@code tolerated} that are left after {@code limit}. */
    private Set<String> awaitNoneBut(Set<String> tolerated, Duration limit) throws IOException, InterruptedException {
        for (long polls = limit.dividedBy(POLL); ; polls--) {
            Set<String> problems = new TreeSet<>(services.problems());
            problems.removeAll(tolerated);
            if (problems.isEmpty() || polls == 0) {
                return problems;
            }
            services.pause(POLL);
        }
    }
}
