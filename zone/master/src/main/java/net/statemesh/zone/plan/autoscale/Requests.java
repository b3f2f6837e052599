// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

/**
 * What all routers say of one application.
 *
 * @param any whether a request is under way, or has been in the last seconds
 * @param complete whether every router has been heard
 */
public record Requests(double perSecond, boolean any, boolean complete) {
    Reading reading(int replicas) {
        return new Reading(perSecond, complete ? 0 : replicas);
    }
}
