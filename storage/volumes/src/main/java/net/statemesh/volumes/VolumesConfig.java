// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import java.util.List;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;

/**
 * What the controller is started with; JSON with the same names.
 *
 * @param address {@code address:port} where heads fetch what their volumes are filled with
 * @param nodes how many have a storage service
 * @param nearBuckets whether backups may go to private addresses, and without TLS
 */
public record VolumesConfig(
        String apiServer,
        String address,
        String statusAddress,
        Credentials credentials,
        List<Voter> voters,
        int nodes,
        boolean nearBuckets) {}
