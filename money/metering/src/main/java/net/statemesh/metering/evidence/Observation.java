// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

/** The master's statement that an allocation was in service on a live node. */
public record Observation(Allocation allocation, long from, long to) implements Interval {}
