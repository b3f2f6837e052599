// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.evidence;

/** A router's statement that it passed bytes from a pod to clients. */
public record Delivery(String project, String pod, long from, long to, long bytes) implements Interval {}
