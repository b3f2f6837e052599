// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;

/**
 * The JSON configuration of a storage service. Addresses are {@code address:port}.
 *
 * @param folder holds the replicas and the catalog's log
 * @param reservedBytes disk space that volumes never use
 * @param runFolder an in-memory folder for sockets and the keys of mounted volumes
 * @param pluginFolder where the kubelet looks for sockets
 * @param voters the initial voters; in a local zone they are fixed, and must be the same on all nodes
 */
public record StorageConfig(
        String node,
        String address,
        String statusAddress,
        Path folder,
        long reservedBytes,
        Path runFolder,
        Path pluginFolder,
        Credentials credentials,
        List<Voter> voters,
        String controllerAddress) {}
