// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

/** The field manager names for server-side apply. */
public final class FieldManagers {
    /** The launcher, when it installs a zone. */
    public static final String INSTALL = "statemesh-install";

    public static final String MASTER = "statemesh-master";
    /** Node agents. */
    public static final String NODE = "statemesh-node";

    /** The deploy library. It creates an object under this name with a suffix, and then hands the fields over. */
    public static final String CLI = "statemesh-cli";

    private FieldManagers() {}
}
