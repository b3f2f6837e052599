// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

/** The epoch seconds from {@code from} up to, but not including, {@code to}. */
public interface Interval {
    long from();

    long to();
}
