// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

/** The finalizers that StateMesh sets. */
public final class Finalizers {
    /** The master empties the project's namespace first. */
    public static final String PROJECT = ApiGroup.GROUP + "/project";

    private Finalizers() {}
}
