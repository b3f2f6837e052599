// SPDX-License-Identifier: Apache-2.0
/**
 * PostgreSQL for zone components. {@code PostgresServer} runs the distribution's build, and {@code Database} connects
 * to any server.
 */
@NullMarked
package net.statemesh.postgres;

import org.jspecify.annotations.NullMarked;
