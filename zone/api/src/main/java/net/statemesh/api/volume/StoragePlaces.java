// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

/** The ports and directories of StateMesh's block storage. */
public final class StoragePlaces {
    public static final int SERVICE_PORT = 10_270;
    public static final int RAFT_PORT = 10_271;
    public static final int STATUS_PORT = 10_272;
    public static final int CONTROLLER_PORT = 10_273;

    /** The directory on each node in which a storage service pod keeps its data. */
    public static final String DATA_FOLDER = "/var/lib/statemesh-storage";

    /** The directory for the storage service's sockets, which is in memory. */
    public static final String RUN_FOLDER = "/run/statemesh-volumes";

    private StoragePlaces() {}

    /** Joins an address of either family and a port. */
    public static String at(String address, int port) {
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }
}
