// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

/** The statement of a router or an egress gateway that it passed on bytes from a pod. */
public record Delivery(String project, String pod, long from, long to, long bytes) implements Interval {
    /** An egress gateway appends this to the pod's name. No pod has such a name, so earlier releases ignore the row. */
    public static final String VIA_GATEWAY = "/gateway";

    /** The suffix of earlier gateways. Its rows pay the node's operator, so that closed periods keep their lines. */
    public static final String TO_INTERNET = "/internet";
}
