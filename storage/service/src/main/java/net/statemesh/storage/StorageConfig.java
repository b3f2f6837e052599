// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage;

import java.nio.file.Path;
import java.util.List;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;

/**
 * What a node's storage service is started with; JSON with the same names. Addresses are {@code address:port}.
 *
 * @param folder for its copies and its part of the catalog
 * @param reservedBytes of that disk are never taken for volumes
 * @param runFolder in memory, for sockets and the keys of mounted volumes
 * @param pluginFolder where the kubelet looks for sockets
 * @param voters the same for all nodes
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
