// SPDX-License-Identifier: Apache-2.0
/**
 * A Kubernetes 1.32 API server for a zone on one machine. It runs inside the master process and stores objects in
 * SQLite. It knows nothing about StateMesh's own resources.
 *
 * <p>Start at {@code ApiServer}, which wires the parts together, and {@code Api}, which authenticates, authorizes and
 * routes a request. Writes continue in {@code crud}, are validated by {@code rules} (built-in kinds) or {@code crd} and
 * {@code cel} (custom resources), and end in {@code store}.
 */
@NullMarked
package net.statemesh.kube.embedded;

import org.jspecify.annotations.NullMarked;
