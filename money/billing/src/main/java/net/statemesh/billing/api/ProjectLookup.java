// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.funds.ZoneView;
import net.statemesh.billing.ledger.BilledProject;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Projects;

/**
 * Finds the project that a request means, and authorizes the caller. Members can read a project while it exists.
 * Afterwards only its last primary owner and administrators can, because the permissions for its name may then belong
 * to a new project. A later user with the owner's name does not count as the owner.
 */
record ProjectLookup(Ledger ledger, ZoneView zone, InstantSource clock) {
    /** @param deleted the deleted projects of the same name that the caller may read, newest first */
    record Found(BilledProject project, boolean exists, List<BilledProject> deleted) {}

    /** Without a UID, it prefers the existing project to the newest deleted one. */
    Found forReading(Caller caller, String name, Optional<String> uid) {
        Optional<Projects.Identity> live = zone.current(name);
        List<BilledProject> deleted = deleted(caller, name, live);
        Optional<Projects.Identity> wanted =
                live.filter(identity -> uid.orElse(identity.uid()).equals(identity.uid()));
        if (wanted.isPresent() && caller.isMemberOf(name)) {
            return new Found(registered(wanted.get()), true, deleted);
        }
        Optional<BilledProject> earlier = deleted.stream()
                .filter(project -> uid.orElse(project.uid()).equals(project.uid()))
                .findFirst();
        if (earlier.isEmpty()) {
            caller.requireMemberOf(name);
            throw notFound(name + uid.map(given -> "' with the UID '" + given).orElse(""));
        }
        return new Found(earlier.get(), false, deleted);
    }

    /** Only owners change a project, and only those who may read its bill learn that it was deleted. */
    BilledProject forChanging(Caller caller, String name) {
        Found found = forReading(caller, name, Optional.empty());
        if (!found.exists()) {
            throw new StateMeshException(
                    BillingErrors.NOT_FOUND,
                    "The project '" + name + "' was deleted, so its billing cannot be changed.",
                    "statemesh bill --project " + name,
                    "statemesh projects list");
        }
        caller.requireOwnerOf(name);
        return found.project();
    }

    private List<BilledProject> deleted(Caller caller, String name, Optional<Projects.Identity> live) {
        String liveUid = live.map(Projects.Identity::uid).orElse("");
        List<BilledProject> all = ledger.read(sql -> new Projects(sql).named(name, clock.instant())).stream()
                .filter(project -> !project.uid().equals(liveUid))
                .toList();
        if (all.isEmpty() || caller.readsAllProjects()) {
            return all;
        }
        long namedSince = caller.namedSince();
        return ledger.read(sql -> all.stream()
                .filter(project -> UserNames.canonical(new Projects(sql).owner(project.uid()))
                        .equals(caller.userName()))
                .filter(project -> namedSince <= new Projects(sql).existedAt(project))
                .toList());
    }

    private BilledProject registered(Projects.Identity identity) {
        if (!ledger.read(sql -> new Projects(sql).knows(identity))) {
            ledger.write(sql -> new Projects(sql).register(List.of(identity), clock.instant()));
        }
        return ledger.read(sql -> new Projects(sql).find(identity.uid(), clock.instant()))
                .orElseThrow();
    }

    private static StateMeshException notFound(String name) {
        return new StateMeshException(
                BillingErrors.NOT_FOUND, "There is no project '" + name + "'.", "statemesh projects list");
    }
}
