// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.node;

/** The running totals of the bytes that a pod has sent, by traffic class. */
public record SentBytes(long zone, long region, long internet) {
    public static final SentBytes NONE = new SentBytes(0, 0, 0);
}
