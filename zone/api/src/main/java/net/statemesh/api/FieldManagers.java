// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

/** The field manager names for server-side apply. */
public final class FieldManagers {
    /** The launcher, when it installs a zone. */
    public static final String INSTALL = "statemesh-install";

    public static final String MASTER = "statemesh-master";
    /** Node agents. */
    public static final String NODE = "statemesh-node";

    public static final String CLI = "statemesh-cli";

    private FieldManagers() {}
}
