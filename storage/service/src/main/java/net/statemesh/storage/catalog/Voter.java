// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.catalog;

/**
 * A member of the catalog's Raft group.
 *
 * @param address the address of its storage service
 */
public record Voter(String node, String address, String raftAddress) {
    /** A Node's name cannot contain an underscore, so no node gets a certificate for such a name. */
    private static final String CONTROL_PREFIX = "control_";

    /** Returns the name of the storage service on a control machine. */
    public static String onControlMachine(String machine) {
        return CONTROL_PREFIX + machine;
    }

    /** Returns whether the storage service of this name runs on a control machine, and is therefore trusted. */
    public static boolean isOnControlMachine(String name) {
        return name.startsWith(CONTROL_PREFIX);
    }
}
