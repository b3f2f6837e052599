// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

/**
 * The bytes on the wire that a pod has sent and received since its veth was created.
 *
 * @param project to or from pods of its own project
 * @param zone to or from the rest of the zone
 * @param internet to or from everywhere else
 * @param region to or from pods in other zones of the region
 */
public record Traffic(Bytes project, Bytes zone, Bytes internet, Bytes region) {
    /** Traffic that has not reached another zone. */
    public Traffic(Bytes project, Bytes zone, Bytes internet) {
        this(project, zone, internet, new Bytes(0, 0));
    }

    public record Bytes(long sent, long received) {}

    public Bytes total() {
        return new Bytes(
                project.sent + zone.sent + internet.sent + region.sent,
                project.received + zone.received + internet.received + region.received);
    }
}
