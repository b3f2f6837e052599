// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

/**
 * A group of pods of which none is bound until at least {@code size} have or get a node.
 *
 * @param timeoutMillis the wait after which an unscheduled gang is reported
 */
public record Gang(int size, long timeoutMillis) {}
