// SPDX-License-Identifier: Apache-2.0
/** The zone's Prometheus, the application metrics that it scrapes, and the queries that projects may run. */
@NullMarked
package net.statemesh.launcher.prometheus;

import org.jspecify.annotations.NullMarked;
