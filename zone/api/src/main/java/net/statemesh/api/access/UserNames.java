// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

import java.util.Locale;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.SystemNames;

/**
 * How users and deploy tokens are named. Both are service accounts, so that any Kubernetes API server can issue and
 * revoke their tokens.
 *
 * <p>Apply {@link #canonical} before a name is looked up or compared. This class validates nothing: callers that add
 * users or members must reject the reserved name {@code admin}.
 */
public final class UserNames {
    /** The namespace with one service account for each user. */
    public static final String NAMESPACE = "statemesh-users";

    /** The prefix of the service account of a deploy token, which is in the token's project. */
    public static final String DEPLOY_TOKEN_PREFIX = "deploy-token-";

    /**
     * Marks a Role that gives a deploy token access to one application's Releases. The value is the application's name.
     * The master keeps the Release names in the Role's rules up to date.
     */
    public static final String RELEASES_LABEL = ApiGroup.GROUP + "/releases-of";

    /** The label of a user's service account. */
    public static final String LABEL = ApiGroup.GROUP + "/user";

    /**
     * The label of a user's service account that may have the roles of a revoked user of the same name. Without it, the
     * master deletes such an account.
     */
    public static final String INHERITS_LABEL = ApiGroup.GROUP + "/inherits-roles";

    private static final String ACCOUNT = "system:serviceaccount:";

    private UserNames() {}

    public static boolean isWallet(String name) {
        return name.matches("0x\\p{XDigit}{40}");
    }

    /** Returns a wallet address in lower case, which is the name of its user. Other names are unchanged. */
    public static String canonical(String name) {
        return isWallet(name) ? name.toLowerCase(Locale.ROOT) : name;
    }

    /** Returns the user for a name that the API server reports, or empty for any other caller. */
    public static Optional<String> userOf(String username) {
        String prefix = ACCOUNT + NAMESPACE + ":";
        return username.startsWith(prefix)
                ? Optional.of(username.substring(prefix.length())).filter(Hostnames::isDnsLabel)
                : Optional.empty();
    }

    /**
     * Shortens a name that the API server reports: {@code alice} for a user, {@code admin} for the console's
     * administrator, {@code token:ci} for a deploy token. Other names are unchanged. The result is also used for
     * authorization: the console compares it with a project's owner. Token names are not unique across projects.
     */
    public static String display(String username) {
        String[] parts = username.startsWith(ACCOUNT)
                ? username.substring(ACCOUNT.length()).split(":", 2)
                : new String[0];
        if (parts.length != 2) {
            return username;
        }
        if (parts[0].equals(SystemNames.NAMESPACE) && parts[1].equals(ConsoleNames.ADMINISTRATOR_ACCOUNT)) {
            return "admin";
        }
        if (parts[0].equals(NAMESPACE)) {
            return parts[1];
        }
        return parts[1].startsWith(DEPLOY_TOKEN_PREFIX)
                ? "token:" + parts[1].substring(DEPLOY_TOKEN_PREFIX.length())
                : username;
    }
}
