// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import java.util.List;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;

/**
 * The controller's JSON configuration.
 *
 * @param address the {@code address:port} from which primaries fetch restored data
 * @param nodes the number of storage services
 * @param nearBuckets whether backups may use private addresses and plain HTTP
 */
public record VolumesConfig(
        String apiServer,
        String address,
        String statusAddress,
        Credentials credentials,
        List<Voter> voters,
        int nodes,
        boolean nearBuckets) {}
