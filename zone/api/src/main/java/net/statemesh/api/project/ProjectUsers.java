// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.api.ApiGroup;

/**
 * The service accounts that hold the roles of a project. Roles refer to users by name and outlast a revocation, so the
 * master records each name's account in the annotation {@link #ANNOTATION} of the Project. Pure.
 */
public record ProjectUsers(Map<String, Holder> byName) {
    /** A list of {@code NAME=UID}, in which {@code :revoked} follows the UID of an account that is gone. */
    public static final String ANNOTATION = ApiGroup.GROUP + "/user-accounts";

    private static final String REVOKED = ":revoked";

    /** The account that holds a name's role, or held it last. */
    public record Holder(String uid, boolean isRevoked) {}

    /**
     * A user's present service account.
     *
     * @param mayInherit whether it takes over the roles of an earlier account of its name
     */
    public record Account(String uid, boolean mayInherit) {}

    public static ProjectUsers parse(String annotation) {
        Map<String, Holder> holders = new TreeMap<>();
        for (String entry : annotation.split(",", -1)) {
            String[] parts = entry.split("=", 2);
            if (parts.length == 2) {
                holders.put(parts[0], new Holder(parts[1].replace(REVOKED, ""), parts[1].endsWith(REVOKED)));
            }
        }
        return new ProjectUsers(holders);
    }

    public String text() {
        return byName.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue().uid()
                        + (each.getValue().isRevoked() ? REVOKED : ""))
                .collect(Collectors.joining(","));
    }

    public boolean isRevoked(String user) {
        Holder holder = byName.get(user);
        return holder != null && holder.isRevoked();
    }

    /** Returns whether an account would get the role of an earlier one, although nobody has asked for that. */
    public boolean refuses(String user, Account account) {
        Holder holder = byName.get(user);
        return holder != null && !holder.uid().equals(account.uid()) && !account.mayInherit();
    }

    /** Returns the record for the users who have a role now. A name that has never had an account gets no entry. */
    public ProjectUsers next(Collection<String> users, Function<String, Optional<Account>> accounts) {
        Map<String, Holder> holders = new TreeMap<>();
        for (String user : users) {
            accounts.apply(user)
                    .filter(account -> !refuses(user, account))
                    .map(account -> new Holder(account.uid(), /* isRevoked= */ false))
                    .or(() -> Optional.ofNullable(byName.get(user))
                            .map(last -> new Holder(last.uid(), /* isRevoked= */ true)))
                    .ifPresent(holder -> holders.put(user, holder));
        }
        return new ProjectUsers(holders);
    }
}
