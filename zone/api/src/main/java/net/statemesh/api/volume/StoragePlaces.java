// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

/** The ports and the folders of StateMesh's own storage. */
public final class StoragePlaces {
    public static final int SERVICE_PORT = 10_270;
    public static final int RAFT_PORT = 10_271;
    public static final int STATUS_PORT = 10_272;
    public static final int CONTROLLER_PORT = 10_273;

    /** On each node of a cluster. */
    public static final String DATA_FOLDER = "/var/lib/statemesh-storage";

    /** In memory. */
    public static final String RUN_FOLDER = "/run/statemesh-volumes";

    private StoragePlaces() {}

    /** Joins an address of either family and a port. */
    public static String at(String address, int port) {
        return (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    }
}
