// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

/**
 * A group of pods that are scheduled all together or not at all.
 *
 * @param timeoutMillis the wait after which an unscheduled gang is reported
 */
public record Gang(int size, long timeoutMillis) {}
