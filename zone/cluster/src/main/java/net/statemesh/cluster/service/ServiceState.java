// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.service;

/**
 * The state of a service's process.
 *
 * @param restarts how often it was restarted automatically after it had exited
 */
public record ServiceState(boolean running, int restarts) {}
