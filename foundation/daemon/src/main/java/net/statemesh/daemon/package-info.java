// SPDX-License-Identifier: Apache-2.0
/**
 * Provides the building blocks of long-running processes.
 *
 * <p>Start with {@link net.statemesh.daemon.Daemon}, a background loop that logs failures and retries with backoff.
 * {@link net.statemesh.daemon.StatusPages} and {@link net.statemesh.daemon.Metrics} serve health checks and Prometheus
 * metrics. {@link net.statemesh.daemon.Retry} repeats a single operation.
 */
@NullMarked
package net.statemesh.daemon;

import org.jspecify.annotations.NullMarked;
