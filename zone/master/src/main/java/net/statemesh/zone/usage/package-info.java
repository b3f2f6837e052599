// SPDX-License-Identifier: Apache-2.0
/**
 * The resource metrics API ({@code metrics.k8s.io}) of a zone with control machines. Start with
 * {@link net.statemesh.zone.usage.MetricsServer}.
 *
 * <p>The leading master serves this API, because a metrics-server pod would give an operator access to every kubelet.
 */
@NullMarked
package net.statemesh.zone.usage;

import org.jspecify.annotations.NullMarked;
