// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;
import net.statemesh.api.ZoneSettings;

/** The names that the console, the router, the installer and the CLI agree on. */
public final class ConsoleNames {
    /** The name of the console's pods, service account and roles. */
    public static final String NAME = "statemesh-console";

    /** The common name in the console's certificate, which is its user name in RBAC. */
    public static final String USER = "statemesh:console";

    public static final String SERVER_NAME = "console.statemesh.internal";

    /** The port of the console's pods on an existing cluster. */
    public static final int POD_PORT = 8080;

    public static final String POD_PORT_NAME = "http";

    /**
     * The service account, in the zone's namespace, as which an administrator uses the console. The console cannot
     * issue its tokens.
     */
    public static final String ADMINISTRATOR_ACCOUNT = "console-admin";

    /**
     * The ClusterRole that lets the console remove a member who leaves a project. Its RoleBinding in each project with
     * members has the same name.
     */
    public static final String MEMBERS_ROLE = "statemesh-console-members";

    /**
     * The label of a user whom the console has registered. Its value identifies the person at the wallet or the OIDC
     * provider.
     */
    public static final String SUBJECT_LABEL = ApiGroup.GROUP + "/subject";

    /** The label of a project that a user has created in the console. */
    public static final String SELF_SERVICE_LABEL = ApiGroup.GROUP + "/self-service";

    /** The paths below which the console forwards the Kubernetes API and the billing API. */
    public static final String KUBERNETES_PATH = "/api/k8s";

    public static final String BILLING_PATH = "/api/billing";

    private ConsoleNames() {}

    /** Returns the console's host name, which no project can claim. */
    public static String host(ZoneSettings zone) {
        return "console." + Hostnames.suffix(zone);
    }

    /** The console's address, which is also its origin in browsers. */
    public static String url(ZoneSettings zone) {
        return zone.httpsUrl(host(zone));
    }
}
