// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.head;

import net.statemesh.storage.catalog.CatalogClient;
import net.statemesh.storage.disk.Copies;
import net.statemesh.storage.wire.Endpoint;
import net.statemesh.storage.wire.Transport;

/**
 * What the heads of a node reach.
 *
 * @param controller has the content of volumes that are still filling
 */
public record Neighbourhood(
        String node, Transport transport, CatalogClient catalog, Copies copies, Endpoint controller) {}
