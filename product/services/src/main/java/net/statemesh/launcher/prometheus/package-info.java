// SPDX-License-Identifier: Apache-2.0
/**
 * The zone's Prometheus, the application metrics that it scrapes, and the queries that projects may run.
 *
 * <p>Prometheus has no tenants and nodes are not trusted. It therefore scrapes applications only through the masters,
 * and customers cannot send PromQL.
 */
@NullMarked
package net.statemesh.launcher.prometheus;

import org.jspecify.annotations.NullMarked;
