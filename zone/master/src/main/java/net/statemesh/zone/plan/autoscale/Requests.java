// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

/**
 * The routers' combined report on one application.
 *
 * @param any whether a request is in flight or was in the last seconds
 * @param complete whether every router has reported
 */
public record Requests(double perSecond, boolean any, boolean complete) {
    Reading reading(int replicas) {
        return new Reading(perSecond, complete ? 0 : replicas);
    }
}
