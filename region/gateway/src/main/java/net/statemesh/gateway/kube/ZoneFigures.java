// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.kube;

import net.statemesh.api.price.PriceList;
import net.statemesh.directory.Capacity;
import net.statemesh.directory.ClusterCapacity;

/** The capacity and the prices in a zone's report. */
public final class ZoneFigures {
    private ZoneFigures() {}

    public static Capacity capacity(ZoneWatch watch) {
        return ClusterCapacity.of(
                watch.nodes.getStore().list(), watch.pods.getStore().list());
    }

    public static String prices(ZoneWatch watch) {
        return ZoneWatch.only(watch.prices)
                .map(map -> PriceList.of(map.getData()).cap().text())
                .orElse("");
    }
}
