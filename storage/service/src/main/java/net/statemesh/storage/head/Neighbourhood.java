// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.disk.Copies;
import net.statemesh.storage.wire.Endpoint;
import net.statemesh.storage.wire.Transport;

/**
 * The dependencies that a node's primaries share.
 *
 * @param controller serves the content of volumes that are being restored
 */
public record Neighbourhood(
        String node, Transport transport, CatalogClient catalog, Copies copies, Endpoint controller) {}
