// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.deploy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.statemesh.console.http.ConsoleErrors;

/** Limits the requests that run at the same time, so that one user cannot take them all. */
public final class DeploySlots {
    private final List<String> users = new ArrayList<>();
    private final String work;
    private final int maxPerUser;
    private final int maxTotal;

    /** @param work a plural noun for the error message */
    public DeploySlots(String work, int maxPerUser, int maxTotal) {
        this.work = work;
        this.maxPerUser = maxPerUser;
        this.maxTotal = maxTotal;
    }

    public void run(String user, Runnable request) {
        take(user);
        try {
            request.run();
        } finally {
            release(user);
        }
    }

    private synchronized void take(String user) {
        if (Collections.frequency(users, user) >= maxPerUser) {
            throw ConsoleErrors.busy("You have " + maxPerUser + " " + work + " under way, which is the limit.");
        }
        if (users.size() >= maxTotal) {
            throw ConsoleErrors.busy("The console has " + maxTotal + " " + work + " under way, which is the limit.");
        }
        users.add(user);
    }

    private synchronized void release(String user) {
        users.remove(user);
    }
}
